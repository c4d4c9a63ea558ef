       0 ms  S1 was told to campaign
       0 ms  S1 won term 1                        the first leader
       0 ms  S3 crashed
      30 ms  a = 1 is done                        S1 answered; 2 of 3 voters have the entry
     200 ms  S1 and S2 crashed
     200 ms  S1, S2 and S3 restarted
523–3039 ms  S3 lost 11 elections                 its log was not up to date
     791 ms  S3 keeps S1 and S2 from campaigning  it can’t win, but it always times out first, and each new term restarts the election timers
