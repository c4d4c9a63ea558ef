     0 ms  The network was cut       S1 S2 | S3
     0 ms  S1 was told to campaign
     0 ms  S1 won term 1             the first leader
     0 ms  x = 1 is done             S1 answered; 2 of 3 voters have the entry
     0 ms  The network was healed
    50 ms  S3 crashed                in the middle of a disk write
    50 ms  S3’s driver broke a rule  it writes the term, the vote and the commit index first, and the entries only after that
    50 ms  S3 restarted
    50 ms  S3 panicked               3 state.commit 2 is out of range [0, 0]
