     0 ms  S1 was told to campaign
     0 ms  S1 won term 1                             the first leader
     0 ms  S3 crashed
     0 ms  S1 was asked to promote S4 and remove S2
     0 ms  S1 was asked to make S3 the leader
    29 ms  A joint configuration began               it needs a majority of the old voters (S1 S2 S3) and a majority of the new voters (S1 S3 S4)
   150 ms  S1 gave up handing over to S3             S3 is down
   150 ms  The configuration stays joint             S1 dropped its proposal to leave it during the hand-over, and retries only after its next entry
  2000 ms  S1 was asked to remove S3
  2000 ms  The request to remove S3 was refused      S1 is still in a joint configuration
  2072 ms  The joint configuration ended             the voters are S1, S3 and S4
