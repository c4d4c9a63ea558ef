       0 ms  S1 was told to campaign
      34 ms  S1 won term 1                the first leader
      50 ms  S2 was frozen
      50 ms  S3’s disk began to hang
      50 ms  S1 leads without a majority  it can count on only 1 of 3 voters: S2 is frozen, the disk of S3 hangs
      50 ms  x = 1 is stuck at S1         S1 can count on only 1 of 3 voters: S2 is frozen, the disk of S3 hangs
     150 ms  S2 was unfrozen
     195 ms  x = 1 is done                S1 answered; 2 of 3 voters have the entry
     250 ms  S2 crashed
     250 ms  S1 leads without a majority  it can count on only 1 of 3 voters: S2 is down, the disk of S3 hangs
     250 ms  x = 2 is stuck at S1         S1 can count on only 1 of 3 voters: S2 is down, the disk of S3 hangs
     300 ms  S1 crashed                   it was the leader of term 1
     300 ms  x = 2 is in doubt            S1 went down before it answered
     300 ms  No leader can be elected     a candidate can count on none of 3 voters: S1 and S2 are down, the disk of S3 hangs
734–1267 ms  S3 lost 4 elections          S1 and S2 were down
    1300 ms  S3’s disk works again
    1300 ms  S1 and S2 restarted
    1477 ms  S3 lost term 6               S1 and S2 were down
    1507 ms  S3 won term 7                S2 voted for it
    1524 ms  S1 discarded 1 entry         a conflict with S3’s log
    1542 ms  x = 2 was overwritten        S3’s log replaced it; nobody was told “ok”
