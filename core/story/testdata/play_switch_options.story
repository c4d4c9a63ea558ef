        0 ms  S1 was told to campaign
       24 ms  S1 won term 1            the first leader
       74 ms  The network was cut      S1 S2 | S3
  556–990 ms  S3 lost 3 elections      requests to S1 and S2 were lost
     1074 ms  The network was healed
     1265 ms  S3 lost term 5           requests to S1 and S2 were lost
     1283 ms  S1 stepped down          it heard of term 6 from S3
     1293 ms  S3 won term 6            it timed out, because messages from S1 were lost
     3074 ms  The options changed      PreVote on
     3074 ms  The network was cut      S1 S3 | S2
3637–3926 ms  S2 lost 2 pre-votes      requests to S1 and S3 were lost
