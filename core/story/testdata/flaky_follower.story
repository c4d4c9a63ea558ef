        0 ms  S1 was told to campaign
        0 ms  S1 won term 1                   the first leader
        0 ms  The network was cut             S1 S2 | S3
       30 ms  x = 1 is done                   S1 answered; 2 of 3 voters have the entry
  482–916 ms  S3 lost 3 elections             requests to S1 and S2 were lost
     1000 ms  The network was healed
     1032 ms  S1 stepped down                 it heard of term 5 from S3
     1191 ms  S3 lost term 5                  requests to S1 and S2 were lost
     1237 ms  S1 won term 6                   S2 voted for it
     1255 ms  The link from S1 to S3 changed  80% lost; a message takes 10 to 20 ms
     1255 ms  The link from S2 to S3 changed  80% lost; a message takes 10 to 20 ms
     1467 ms  S1 stepped down                 it heard of term 7 from S3
     1673 ms  S3 lost term 7                  S1 and S2 ignored the request during a lease (CheckQuorum)
     1682 ms  S1 won term 8                   S2 voted for it
     1750 ms  S3 lost term 8                  S1 won it
2350–2819 ms  S3 lost 3 elections             S1 and S2 ignored the request during a lease (CheckQuorum)
     2810 ms  S1 stepped down                 it heard of term 11 from S3
     3039 ms  S3 lost term 12                 its log was not up to date; S2 ignored the request during a lease (CheckQuorum)
     3055 ms  S2 lost term 9                  the request to S3 was lost; S1 was in a later term
     3076 ms  S1 won term 13                  S2 voted for it
     3332 ms  S3 lost term 13                 S1 won it
3536–3805 ms  S3 lost 2 elections             S1 and S2 ignored the request during a lease (CheckQuorum)
     3607 ms  S1 stepped down                 it heard of term 15 from S3
     4038 ms  S1 won term 17                  S2 voted for it
     4053 ms  S3 lost term 16                 its log was not up to date
