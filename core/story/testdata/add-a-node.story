     0 ms  S1 was told to campaign
     0 ms  S1 won term 1                        the first leader
     0 ms  x = 1 is done                        S1 answered; 3 of 3 voters have the entry
     0 ms  S3 crashed
     0 ms  S4 started                           it is not a member yet
     0 ms  S1 was asked to add S4 as a learner
     0 ms  S4 became a learner                  the voters are S1, S2 and S3
     0 ms  x = 2 is done                        S1 answered; 2 of 3 voters have the entry
     0 ms  S1 was asked to promote S4
     0 ms  S4 became a voter                    the voters are S1, S2, S3 and S4
     0 ms  S2 crashed
     0 ms  S1 leads without a majority          it can count on only 2 of 4 voters: S2 and S3 are down
     0 ms  x = 3 is stuck at S1                 S1 can count on only 2 of 4 voters: S2 and S3 are down
     0 ms  S3 restarted
    50 ms  x = 3 is done                        S1 answered; 3 of 4 voters have the entry
