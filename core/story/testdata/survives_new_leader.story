     0 ms  S1 was told to campaign
     0 ms  S1 won term 1                          the first leader
     0 ms  2 one-way links were cut               among S1, S2 and S3
     0 ms  S1 reaches S2, but hears nothing back  the replies were lost, and S2 won’t campaign as long as S1’s heartbeats come in time
     0 ms  The reply to x = 1 is stuck at S1      2 of 3 voters have the entry, but S1 can count on only 1 of 3 voters: the messages to S3 were lost, the replies from S2 were lost
     0 ms  S2 was told to campaign
     0 ms  S2 won term 2                          S1 still thinks that it leads
     0 ms  x = 1 was committed                    but its client still waits at S1
     0 ms  The network was healed
    68 ms  S1 stepped down                        it heard of term 2 from S2
    98 ms  x = 1 is done                          it survived in the new leader’s log, so S1 answered
