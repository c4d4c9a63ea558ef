        0 ms  S1 was told to campaign
       24 ms  S1 won term 1                       the first leader
       74 ms  The network was cut                 S1 | S2 S3
      306 ms  S2 won term 2                       S1 still thinks that it leads
      324 ms  S1 stepped down                     it hadn’t heard from a majority (CheckQuorum)
      374 ms  x = 1 was refused                   S1 knew no leader
      374 ms  The network was healed
      425 ms  The link from S2 to S1 was cut      the other direction isn’t cut
 920–1410 ms  S1 lost 3 elections                 S2 and S3 ignored the request during a lease (CheckQuorum)
     1425 ms  The network was healed
     1486 ms  S2 stepped down                     it heard of term 6 from S1
     1635 ms  S1 lost term 6                      S2 and S3 ignored the request during a lease (CheckQuorum)
     1658 ms  S1 lost term 7                      its log was not up to date
     1838 ms  S2 won term 8                       S1 voted for it
     1986 ms  S1 crashed
     1986 ms  S1 restarted                        with “prevote=true”
     2004 ms  The link from S2 to S1 was cut      the other direction isn’t cut
2585–2876 ms  S1 lost 2 pre-votes                 S2 and S3 ignored the request during a lease (CheckQuorum)
     3004 ms  The network was healed
     3057 ms  S1 lost a pre-vote                  S2 and S3 ignored the request during a lease (CheckQuorum)
     3504 ms  The timeouts of S1 and S3 were set
     3504 ms  S2 crashed                          it was the leader of term 8
     3714 ms  S3 won term 9                       it timed out, because S2 was down
