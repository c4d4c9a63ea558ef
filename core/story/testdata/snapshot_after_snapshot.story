      0 ms  S1 was told to campaign
      0 ms  S1 won term 1                 the first leader
      0 ms  S3 crashed
      0 ms  x = 1 is done                 S1 answered; 2 of 3 voters have the entry
      0 ms  S1 took a snapshot            up to index 2
      0 ms  S1 compacted its log          its entries up to index 2 are gone
      0 ms  S3 restarted
113–152 ms  S1 sent 3 snapshots to S3     S1 has compacted the entries that it would send
    113 ms  x = 2 is done                 S1 answered; 2 of 3 voters have the entry
113–127 ms  S1 took 2 snapshots           the last up to index 4
113–127 ms  S1 compacted its log 2 times  the last time up to index 4
124–169 ms  S3 installed 3 snapshots      the last up to index 4
    127 ms  x = 3 is done                 S1 answered; 2 of 3 voters have the entry
