         0 ms  S1 and S2 crashed
         0 ms  S1 and S2 restarted        with “checkquorum=true”
         0 ms  S1 was told to campaign
         0 ms  S1 won term 1              the first leader
         0 ms  The network was cut        S1 S2 | S3
   482–916 ms  S3 lost 3 elections        requests to S1 and S2 were lost
      1000 ms  The network was healed
      1034 ms  x = 1 is done              S1 answered; 2 of 3 voters have the entry
      1191 ms  S3 ignores the leader, S1  without CheckQuorum it doesn’t answer an earlier term, and CheckQuorum makes S1 and S2 ignore its vote requests
      1191 ms  S3 lost term 5             requests to S1 and S2 were lost
1488–10789 ms  S3 lost 41 elections       S1 and S2 ignored the request during a lease (CheckQuorum)
