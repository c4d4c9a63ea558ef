     0 ms  S1 was told to campaign
     0 ms  S1 won term 1               the first leader
     0 ms  S2 was frozen
     1 ms  A read of x is stuck at S2  S2 is frozen
     1 ms  A message was dropped       from S2 to S1
     1 ms  A read of x got no answer   a message about it to S1 was lost, and raft doesn’t retry
