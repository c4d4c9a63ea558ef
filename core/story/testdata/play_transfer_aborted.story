     0 ms  S1 was told to campaign
     0 ms  S1 won term 1                       the first leader
     0 ms  S1 was asked to remove S4
     0 ms  S4 was removed                      the voters are S1, S2 and S3
     0 ms  S1 was asked to make S2 the leader
     0 ms  x = 1 was refused                   S1 was handing over to S2
   150 ms  S1 gave up handing over to S2       S2 ignored the order to campaign, because it had a membership change to apply
