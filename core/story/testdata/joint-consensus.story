     0 ms  S3 was told to campaign
     0 ms  S3 won term 1                                 the first leader
     0 ms  S4 and S5 started                             they are not members yet
     0 ms  S3 was asked to add S4
     0 ms  S3 was asked to add S5
     0 ms  6 messages were dropped                       to S1 and S2
     0 ms  S4 became a voter                             the voters are S1, S2, S3 and S4
     0 ms  S5 became a voter                             the voters are S1, S2, S3, S4 and S5
     0 ms  The network was cut                           S1 S2 | S3 S4 S5
     0 ms  S2 and S5 were told to campaign
     0 ms  S3 stepped down                               it heard of term 2 from S5
     0 ms  S2 won term 2                                 S1 voted for it
     0 ms  S5 won term 2                                 S2 still thinks that it leads
     0 ms  Election Safety was violated                  S5 becomes leader of term 2, but S2 was elected in that term already
     0 ms  The network was healed
     0 ms  S1 was told to campaign
     0 ms  S2 and S5 stepped down                        each heard of term 3 from S1
     0 ms  S1 won term 3                                 S2 and S3 voted for it
     0 ms  S1 was asked to remove S4 and S5
     0 ms  5 messages were dropped                       to S3, S4 and S5
     0 ms  A joint configuration began                   it needs a majority of the old voters (S1 S2 S3 S4 S5) and a majority of the new voters (S1 S2 S3)
     0 ms  The network was cut                           S1 S2 | S3 S4 S5
     0 ms  x = 1 is stuck at S1                          S1 can count on only 2 of 5 old voters: the messages to S3, S4 and S5 were lost
     0 ms  S3 was told to campaign
     0 ms  S3 won term 4                                 S1 still thinks that it leads
     0 ms  S3 leads without a majority                   it can count on only 1 of 3 new voters: the messages to S1 and S2 were lost
     0 ms  x = 2 is stuck at S3                          S3 can count on only 1 of 3 new voters: the messages to S1 and S2 were lost
     0 ms  The network was healed
    50 ms  S1 stepped down                               it heard of term 4 from S3
    50 ms  S1 and S2 discarded entries                   a conflict with S3’s log
    50 ms  x = 1 was overwritten                         S3’s log replaced it; nobody was told “ok”
    50 ms  x = 2 is done                                 S3 answered
    50 ms  S3 was asked to leave the joint configuration
    50 ms  The joint configuration ended                 the voters are S1, S2 and S3
