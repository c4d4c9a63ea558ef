     0 ms  S1 was told to campaign
     0 ms  S1 won term 1              the first leader
     0 ms  The network was cut        S1 S2 S3 | S4
     0 ms  S1 was asked to demote S3
     0 ms  S3 became a learner        the voters are S1, S2 and S4
     0 ms  The network was cut        S1 S2 | S3 S4
     0 ms  S4 was told to campaign
     0 ms  S4 crashed
     0 ms  The network was healed
    37 ms  x = 1 is done              S1 answered; 2 of 3 voters have the entry
    50 ms  S3 ignores the leader, S1  it is in a later term, but neither answers nor campaigns
