     0 ms  S1 was told to campaign
     0 ms  S1 won term 1                        the first leader
     0 ms  S1 was asked to make S4 the leader   it ignored the request, because S4 was a learner
     0 ms  S4 was told to campaign              S4 ignored the order to campaign, because it was a learner
  1000 ms  S2 was asked to make S4 the leader
  1000 ms  S1 ignored the request to hand over  S4 was a learner
  1000 ms  S1 was asked to make S1 the leader   it ignored the request, because it was already the leader
  1000 ms  S5 started                           it is not a member yet
  1000 ms  S1 was asked to make S5 the leader   it ignored the request, because S5 wasn’t in its configuration
  1000 ms  S1 was asked to make S2 the leader
  1000 ms  S1 was asked to make S2 the leader   it ignored the request, because it was already handing over to S2
  1000 ms  S1 was told to campaign              S1 ignored the order to campaign, because it was already the leader
  1000 ms  S5 was told to campaign              S5 ignored the order to campaign, because it didn’t count itself as a member
  1000 ms  S3 was told to campaign
  1000 ms  S3 was asked to make S2 the leader   it ignored the request, because it knew no leader
