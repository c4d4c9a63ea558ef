     0 ms  The network was cut         S1 S2 | S3
     0 ms  S1 was told to campaign
     0 ms  S1 won term 1               the first leader
     0 ms  x = 1 is done               S1 answered; 2 of 3 voters have the entry
     0 ms  S1 took a snapshot          up to index 2
     0 ms  S1 compacted its log        its entries up to index 2 are gone
     0 ms  The network was healed
    50 ms  S1 sent S3 a snapshot       S1 can’t continue from its log
    50 ms  A message was dropped       from S1 to S3
    50 ms  A snapshot for S3 was lost  the network dropped it, and S1 doesn’t know
    50 ms  S1’s driver broke a rule    it doesn’t tell raft what happened to the snapshot that it sent
