     0 ms  S1 was told to campaign
    24 ms  S1 won term 1                       the first leader
   100 ms  S1 was asked to promote S4
   112 ms  The link from S1 to S4 was cut      the other direction isn’t cut
   130 ms  S4 became a voter                   the voters are S1, S2, S3 and S4
   182 ms  The network was healed
   182 ms  S1 was asked to make S4 the leader
   324 ms  S1 gave up handing over to S4       S4 ignored the order to campaign, because it didn’t know that it had become a voter
