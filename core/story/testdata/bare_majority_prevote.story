     0 ms  S7 was told to campaign
     0 ms  S7 won term 1                   the first leader
     0 ms  The network was cut             S1 | S2 S3 S4 S5 S6 S7
    33 ms  x = 1 is done                   S7 answered; 6 of 7 voters have the entry
   257 ms  S5, S6 and S7 crashed
   257 ms  The network was healed
   502 ms  S1 lost a pre-vote              S2, S3 and S4 ignored the request during a lease (CheckQuorum); S5, S6 and S7 were down
   713 ms  The votes of term 2 were split  between S2 and S4
   730 ms  S2 won term 3                   it timed out, because S7 was down
