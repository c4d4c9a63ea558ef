      0 ms  S1 was told to campaign
     24 ms  S1 won term 1                the first leader
    100 ms  Network conditions changed   100% lost; a message takes 10 to 20 ms
    100 ms  S1 leads without a majority  it can count on only 1 of 3 voters: the messages to S2 and S3 were lost
    100 ms  x = 1 is stuck at S1         S1 can count on only 1 of 3 voters: the messages to S2 and S3 were lost
454–611 ms  S2 and S3 lost 3 elections   requests to S1, S2 and S3 were lost
