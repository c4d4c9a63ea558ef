        0 ms  S1 was told to campaign
       27 ms  S1 won term 1                       the first leader
       80 ms  The network was cut                 S1 S2 S3 | S4
       80 ms  S1 was asked to remove S4
      115 ms  S4 was removed                      the voters are S1, S2 and S3
  497–961 ms  S4 lost 3 elections                 requests to S1, S2 and S3 were lost
     1132 ms  The network was healed
     1232 ms  S4 lost term 5                      requests to S1, S2 and S3 were lost
     1243 ms  S1 stepped down                     it heard of term 6 from S4
     1255 ms  S4 lost term 6                      its log was not up to date
     1424 ms  S3 won term 7                       S2 voted for it
1427–1535 ms  S1 and S4 lost term 7               S3 won it
     1767 ms  S3 stepped down                     it heard of term 8 from S4
     1783 ms  S4 lost term 8                      its log was not up to date
     1949 ms  S2 won term 9                       S1 voted for it
     1999 ms  S4 lost term 9                      S2 won it
     2228 ms  S2 stepped down                     it heard of term 10 from S4
     2240 ms  S4 lost term 10                     its log was not up to date
     2426 ms  S3 won term 11                      S1 voted for it
2438–2456 ms  S2 and S4 lost term 11              S3 won it
2653–4155 ms  Leaders stepped down 4 more times   they heard of later terms from S4
2663–4173 ms  S4 lost 4 elections                 its log was not up to date
2876–4351 ms  S1, S2 and S3 won 4 more elections  the last: S3 won term 19
2876–4473 ms  S4 lost 4 elections                 S1, S2 and S3 had chosen another node
     4686 ms  S4 crashed
     4686 ms  3 messages were dropped             to S1, S2 and S3
     4739 ms  x = 1 is done                       S1 forwarded it to S3; 3 of 3 voters have the entry
     6686 ms  S1, S2 and S3 crashed
     6686 ms  S1, S2 and S3 restarted             with “checkquorum=true”
     6888 ms  S1 won term 20                      S3 voted for it
     6888 ms  S4 restarted
7308–9841 ms  S4 lost 12 elections                S1, S2 and S3 ignored the request during a lease (CheckQuorum)
