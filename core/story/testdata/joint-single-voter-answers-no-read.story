     0 ms  S1 was told to campaign
     0 ms  S1 won term 1                                 the first leader
     0 ms  S2 crashed
     0 ms  S1 was asked to add S2 as a learner
     0 ms  A joint configuration began                   it needs the only old voter (S1) and the only new voter (S1)
     0 ms  x = 1 is done                                 S1 answered
  1000 ms  A read of x is still waiting at S1            only the answer to a heartbeat confirms a read, and no other member is left to send one
 10000 ms  S1 was asked to leave the joint configuration
 10000 ms  The joint configuration ended                 S1 is the only voter
 10000 ms  A read of x returned 1                        S1 answered; an earlier read of x is still unanswered
