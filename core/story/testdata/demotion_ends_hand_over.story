     0 ms  S1 was told to campaign
    24 ms  S1 won term 1                       the first leader
   100 ms  The link from S1 to S3 was cut      the other direction isn’t cut
   100 ms  S1 was asked to demote S3
   100 ms  S1 was asked to make S3 the leader
   132 ms  S3 became a learner                 the voters are S1 and S2
   132 ms  S1 gave up handing over to S3       S3 is no longer a voter
   182 ms  x = 1 is done                       S1 answered; 2 of 2 voters have the entry
