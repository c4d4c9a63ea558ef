        0 ms  S1 was told to campaign
        0 ms  S1 won term 1                       the first leader
        0 ms  The network was cut                 S1 S2 S4 S5 | S3
        0 ms  S1 was asked to add S4 and S5
       30 ms  A joint configuration began         it needs a majority of the old voters (S1 S2 S3) and a majority of the new voters (S1 S2 S3 S4 S5)
       93 ms  The joint configuration ended       the voters are S1, S2, S3, S4 and S5
 482–1755 ms  S3 lost 6 elections                 requests to S1 and S2 were lost
     2000 ms  S1 was asked to make S4 the leader
     2030 ms  S1 stepped down                     it heard of term 2 from S4
     2035 ms  S3 lost term 8                      requests to S1 and S2 were lost
     2039 ms  S4 won term 2                       S1 handed over to it
2306–2995 ms  S3 lost 4 elections                 requests to S1 and S2 were lost
     3000 ms  S4 was asked to remove S1 and S2
     3032 ms  A joint configuration began         it needs a majority of the old voters (S1 S2 S3 S4 S5) and a majority of the new voters (S3 S4 S5)
     3066 ms  The joint configuration ended       the voters are S3, S4 and S5
3288–3761 ms  S3 lost 3 elections                 requests to S1 and S2 were lost
     4000 ms  S1 and S2 crashed
4009–5911 ms  S3 lost 10 elections                requests to S1 and S2 were lost
     6000 ms  The network was healed
     6024 ms  x = 1 is done                       S4 answered; 2 of 3 voters have the entry
     6101 ms  S3 ignores the leader, S4           it is in a later term, doesn’t answer, and asks only S1 and S2 for votes
     6101 ms  S3 lost term 26                     requests to S1 and S2 were lost
6251–8898 ms  S3 lost 13 elections                S1 and S2 were down
