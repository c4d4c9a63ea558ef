     0 ms  S1 was told to campaign
    26 ms  S1 won term 1                       the first leader
   100 ms  S3’s disk began to hang
   100 ms  The link from S1 to S3 changed      100% lost; a message takes 10 to 20 ms
   100 ms  S1 was asked to make S3 the leader
   105 ms  The link from S1 to S3 changed      no losses; a message takes 10 to 20 ms
   137 ms  x = 1 is done                       S1 answered; 2 of 3 voters have the entry
   250 ms  S1 gave up handing over to S3       S3’s disk hangs
   405 ms  S1 was asked to make S3 the leader
   405 ms  S2 was frozen
   405 ms  S1 was asked to make S2 the leader
   405 ms  S1 gave up handing over to S3       it was asked to make another node the leader
   405 ms  S1 leads without a majority         it can count on only 1 of 3 voters: S2 is frozen, the disk of S3 hangs
   526 ms  S1 gave up handing over to S2       S2 is frozen
   605 ms  S2 crashed
   605 ms  S1 was asked to make S2 the leader
   726 ms  S1 gave up handing over to S2       the order to campaign was lost, because S2 was down
