      0 ms  S1 was told to campaign
     24 ms  S1 won term 1                the first leader
    100 ms  Every link changed           100% lost
    100 ms  S1 leads without a majority  it reaches only 1 of 3: the links with S2 and S3 lose everything
    100 ms  x = 1 is stuck at S1         S1 reaches only 1 of 3: the links with S2 and S3 lose everything
454–611 ms  S2 and S3 lost 3 elections   each reached only 1 of 3
