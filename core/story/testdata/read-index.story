     0 ms  S1 was told to campaign
     0 ms  S1 won term 1               the first leader
     0 ms  x = 1 is done               S1 answered; 3 of 3 voters have the entry
     0 ms  The network was cut         S1 | S2 S3
     0 ms  S2 was told to campaign
     0 ms  S2 won term 2               S1 still thinks that it leads
     0 ms  x = 2 is done               S2 answered; 2 of 3 voters have the entry
     0 ms  A read of x is stuck at S1  S1 can count on only 1 of 3 voters: the messages to S2 and S3 were lost
   200 ms  A read of x returned 2      S2 answered
   200 ms  A read of x returned 2      S3 answered
   200 ms  The network was healed
   226 ms  S1 stepped down             it heard of term 2 from S2
   226 ms  A read of x got no answer   S1 stopped leading before it answered
