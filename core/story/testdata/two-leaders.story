     0 ms  S1 was told to campaign
    27 ms  S1 won term 1                the first leader
    80 ms  The network was cut          S1 S2 | S3 S4 S5
   280 ms  S4 won term 2                S1 still thinks that it leads
   334 ms  x = 3 is stuck at S1         S1 can count on only 2 of 5 voters: the messages to S3, S4 and S5 were lost
   334 ms  x = 8 is done                S4 answered; 3 of 5 voters have the entry
   334 ms  The network was healed
   380 ms  S1 stepped down              it heard of term 2 from S4
   380 ms  S1 and S2 discarded entries  a conflict with S4’s log
   380 ms  x = 3 was overwritten        S4’s log replaced it; nobody was told “ok”
