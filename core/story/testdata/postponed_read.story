     0 ms  S1 was told to campaign
    24 ms  S1 won term 1                       the first leader
    24 ms  The network was cut                 S1 | S2 S3
    24 ms  A read of x is stuck at S1          S1 can count on only 1 of 3 voters: the messages to S2 and S3 were lost
   174 ms  S1 stepped down                     it hadn’t heard from a majority (CheckQuorum)
   174 ms  A read of x is still stuck at S1    it came before S1’s first commit, so the library keeps it until S1 leads again
   245 ms  S2 won term 2                       S3 voted for it
   305 ms  x = 1 is done                       S2 answered; 2 of 3 voters have the entry
   345 ms  The network was healed
   447 ms  S1 discarded 1 entry                a conflict with S2’s log
  1345 ms  S2 was asked to make S1 the leader
  1381 ms  S2 stepped down                     it heard of term 3 from S1
  1388 ms  S1 won term 3                       S2 handed over to it
  1438 ms  A read of x returned 1              S1 answered
