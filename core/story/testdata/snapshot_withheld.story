     0 ms  S1 was told to campaign
    52 ms  S1 won term 1                       the first leader
   100 ms  S3 crashed
   535 ms  x = 1 is done                       S1 answered; 2 of 3 voters have the entry
   535 ms  x = 2 is done                       S1 answered; 2 of 3 voters have the entry
   600 ms  S1 took a snapshot                  up to index 3
   600 ms  S1 compacted its log                its entries up to index 3 are gone
   600 ms  S1 was told that S3 is unreachable
   600 ms  S1 withheld a snapshot from S3      S3 hasn’t answered lately
   627 ms  x = 3 is done                       S1 answered; 2 of 3 voters have the entry
   800 ms  S3 restarted
   837 ms  S1 sent S3 a snapshot               S1 has compacted the entries that it would send
   856 ms  S3 installed a snapshot             it now has the state as of index 3, without the entries
