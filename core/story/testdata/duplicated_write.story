     0 ms  S1 was told to campaign
    24 ms  S1 won term 1                   the first leader
   100 ms  The link from S2 to S1 changed  100% duplicated; a message takes 10 to 20 ms
   115 ms  x = 1 was appended again        the network duplicated the forwarded message
   162 ms  x = 1 is done                   S2 forwarded it to S1
