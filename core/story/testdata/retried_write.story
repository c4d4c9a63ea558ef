     0 ms  S1 was told to campaign
    24 ms  S1 won term 1                                 the first leader
   100 ms  The network was cut                           S1 | S2 S3
   100 ms  “@a/1 append x a” is stuck at S1              S1 can count on only 1 of 3 voters: the messages to S2 and S3 were lost
   321 ms  S2 won term 2                                 S1 still thinks that it leads
   455 ms  “@a/1 append x a” is done                     S2 answered; 2 of 3 voters have the entry
   621 ms  The network was healed
   681 ms  S1 stepped down                               it heard of term 2 from S2
   709 ms  S1 discarded 1 entry                          a conflict with S2’s log
   709 ms  One copy of “@a/1 append x a” was overwritten  S2’s log replaced it; another copy took effect
