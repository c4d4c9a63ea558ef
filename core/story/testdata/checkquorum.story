        0 ms  S1 was told to campaign
       24 ms  S1 won term 1                   the first leader
       74 ms  The network was cut             S1 | S2 S3
      296 ms  S2 won term 2                   S1 still thinks that it leads
      324 ms  S1 stepped down                 it hadn’t heard from a majority (CheckQuorum)
      374 ms  x = 1 was refused               S1 knew no leader
      374 ms  The network was healed
      414 ms  The link from S2 to S1 was cut  the other direction still works
 909–1399 ms  S1 lost 3 elections             the others still heard from their leader
     1414 ms  The network was healed
     1478 ms  S2 stepped down                 it heard of term 6 from S1
     1652 ms  S1 lost term 7                  its log was not up to date
     1821 ms  S2 won term 8                   S1 and S3 voted for it
     1914 ms  S1 crashed
     1914 ms  S1 restarted                    with other options
     1931 ms  The link from S2 to S1 was cut  the other direction still works
2512–2803 ms  S1 lost 2 pre-votes             the others still heard from their leader
     2931 ms  The network was healed
     3431 ms  S2 crashed                      it was the leader of term 8
     3767 ms  S3 won term 9                   it timed out, because S2 was down
