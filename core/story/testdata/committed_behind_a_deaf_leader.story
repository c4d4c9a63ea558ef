     0 ms  S1 was told to campaign
    24 ms  S1 won term 1                                 the first leader
   100 ms  2 one-way links were cut                      from S2 and S3 to S1
   116 ms  S1 reaches S2 and S3, but hears nothing back  the replies were lost, and S2 and S3 won’t campaign as long as S1’s heartbeats come in time
   116 ms  y = 1 is stuck at S1                          3 of 3 voters have the entry, but S1 can count on only 1 of 3 voters: the replies from S2 and S3 were lost
   200 ms  S2 was told to campaign
   227 ms  S2 won term 2                                 S1 still thinks that it leads
   261 ms  y = 1 was committed                           but its client still waits at S1
