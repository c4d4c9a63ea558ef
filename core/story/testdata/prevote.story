        0 ms  S1 was told to campaign
       24 ms  S1 won term 1                   the first leader
       74 ms  The network was cut             S1 S3 | S2
      110 ms  x = 1 is done                   S1 answered; 2 of 3 voters have the entry
 439–1041 ms  S2 lost 4 elections             requests to S1 and S3 were lost
     1074 ms  The network was healed
     1266 ms  S2 lost term 6                  requests to S1 and S3 were lost
     1278 ms  S1 stepped down                 it heard of term 7 from S2
     1302 ms  S2 lost term 7                  its log was not up to date
     1492 ms  S1 won term 8                   S3 voted for it
     1499 ms  S2 lost term 8                  S1 won it
     1542 ms  S2 crashed
     1542 ms  S2 restarted                    with “prevote=true”
     1610 ms  The network was cut             S1 S3 | S2
     1636 ms  x = 2 is done                   S1 answered; 2 of 3 voters have the entry
1925–2557 ms  S2 lost 5 pre-votes             requests to S1 and S3 were lost
     2610 ms  The network was healed
     2657 ms  S2 lost a pre-vote              requests to S1 and S3 were lost
     2910 ms  The link from S1 to S2 was cut  the other direction isn’t cut
     3116 ms  S1 stepped down                 it heard of term 9 from S2
     3138 ms  S2 won term 9                   it timed out, because messages from S1 were lost
