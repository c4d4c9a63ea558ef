     0 ms  S1 was told to campaign
     0 ms  S1 won term 1                       the first leader
     0 ms  S1 was asked to remove S3
     0 ms  S3 was removed                      the voters are S1 and S2
     0 ms  x = 1 is done                       S1 answered; 2 of 2 voters have the entry
  1000 ms  A read of x is still waiting at S3  S3 must catch up first, but it was removed, so its leader sends it no entries
