        0 ms  S1 was told to campaign
       24 ms  S1 won term 1                   the first leader
       74 ms  The network was cut             S1 S3 | S2
      110 ms  x = 1 is done                   S1 answered; it is on 2 of 3
 439–1041 ms  S2 lost 4 elections             it reached only 1 of 3
     1074 ms  The network was healed
     1283 ms  S1 stepped down                 it heard of term 7 from S2
     1303 ms  S2 lost term 7                  its log was not up to date
     1500 ms  S1 won term 8                   S3 voted for it
     1502 ms  S2 lost term 8                  its log was not up to date
     1544 ms  S2 crashed
     1544 ms  S2 restarted                    with other options
     1567 ms  The network was cut             S1 S3 | S2
     1596 ms  x = 2 is done                   S1 answered; it is on 2 of 3
1882–2514 ms  S2 lost 5 pre-votes             it reached only 1 of 3
     2567 ms  The network was healed
     2867 ms  The link from S1 to S2 was cut  the other direction still works
     3056 ms  S1 stepped down                 it heard of term 9 from S2
     3077 ms  S2 won term 9                   it timed out, because S1 couldn’t reach it
