     0 ms  S1 was told to campaign
     0 ms  S1 won term 1                         the first leader
     0 ms  The network was cut                   S1 S3 S4 | S2
     0 ms  S1 was asked to add S4 and remove S3
    36 ms  A joint configuration began           it needs a majority of the old voters (S1 S2 S3) and a majority of the new voters (S1 S2 S4)
   107 ms  The joint configuration ended         the voters are S1, S2 and S4
   122 ms  S1 and S3 crashed
   122 ms  The network was healed
   346 ms  S2 lost a pre-vote                    S1 and S3 were down
   357 ms  S2 voted for an unknown node, S4      the library doesn’t check that a candidate is in the voter’s configuration
   357 ms  S4 won term 2                         it timed out, because S1 was down
