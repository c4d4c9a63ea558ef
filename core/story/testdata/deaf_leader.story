     0 ms  S1 was told to campaign
    52 ms  S1 won term 1                                 the first leader
   100 ms  2 one-way links were cut                      from S2 and S3 to S1
   107 ms  S1 reaches S2 and S3, but hears nothing back  the replies were lost, and S2 and S3 won’t campaign as long as S1’s heartbeats come in time
   111 ms  y = 1 was lost on its way to S1               S2 forwarded it, but the link was cut; nobody was told “ok”
   116 ms  x = 1 is stuck at S1                          3 of 3 voters have the entry, but S1 can count on only 1 of 3 voters: the replies from S2 and S3 were lost
