     0 ms  S1 was told to campaign
     0 ms  S1 won term 1                      the first leader
     0 ms  The network was cut                S1 S2 | S3 S4 S5
    18 ms  The reply to x = 1 is stuck at S1  S3 stored it, but S1 can count on only 2 of 5 voters: the messages to S4 and S5 were lost, the replies from S3 were lost
