     0 ms  S1 was told to campaign
     0 ms  S1 won term 1                       the first leader
     0 ms  x = 1 is done                       S1 answered; 2 of 2 voters have the entry
     0 ms  S1 was asked to remove S2
     0 ms  S2 was removed                      S1 is the only voter
  1000 ms  A read of x is still waiting at S1  only the answer to a heartbeat confirms a read, and no other member is left to send one
  2000 ms  x = 2 is done                       S1 answered
  3000 ms  A read of x returned 2              S1 answered; an earlier read of x is still unanswered
