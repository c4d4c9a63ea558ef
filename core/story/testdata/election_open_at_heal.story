       0 ms  S1 was told to campaign
      24 ms  S1 won term 1              the first leader
     200 ms  The network was cut        S1 S2 | S3
     200 ms  S1 was asked to demote S3
     230 ms  S3 became a learner        the voters are S1 and S2
670–1943 ms  S3 lost 6 elections        requests to S1 and S2 were lost
    2200 ms  The network was healed
    2223 ms  S3 lost term 8             requests to S1 and S2 were lost
    2239 ms  S1 stepped down            it heard of term 9 from S3
    2259 ms  S3 lost term 9             its log was not up to date
