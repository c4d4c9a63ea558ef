     0 ms  The network was cut            S1 | S2 S3
     0 ms  S1 was told to campaign
     0 ms  S1’s election timeout was set  to 200 ticks
   800 ms  S1 lost 4 pre-votes
