     0 ms  S1 was told to campaign
    26 ms  S1 won term 1                        the first leader
   500 ms  S1 was asked to add S4 as a learner
   544 ms  S1 was asked to make S2 the leader
   584 ms  x = 1 was refused                    S1 was handing over to S2
   692 ms  S1 gave up handing over to S2        S2 ignored the order to campaign, because it had a membership change to apply
   733 ms  S4 became a learner                  the voters are S1, S2 and S3
