     0 ms  S1 was told to campaign
    24 ms  S1 won term 1                       the first leader
   100 ms  S1 crashed                          it was the leader of term 1
   100 ms  S1 restarted                        with “election-tick=1000 election-tick-top=1999”
   317 ms  S2 won term 2                       S1 voted for it
   517 ms  S2 was asked to make S1 the leader
   544 ms  S2 stepped down                     it heard of term 3 from S1
   561 ms  S1 won term 3                       S2 handed over to it
   742 ms  x = 1 is done                       S1 answered; 3 of 3 voters have the entry
   817 ms  The network was cut                 S1 | S2 S3
   952 ms  S3 won term 4                       S1 still thinks that it leads
  1011 ms  x = 2 is done                       S3 answered; 2 of 3 voters have the entry
  1052 ms  A read of x returned 1              S1 answered from its lease, without asking a majority
  1052 ms  Linearizability was violated        The read of x at S1 returned 1, but "set x 2" had been acknowledged before it was sent: it could only return 2
