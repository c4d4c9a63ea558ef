         0 ms  S1 was told to campaign
         0 ms  S1 won term 1                         the first leader
         0 ms  The network was cut                   S1 S3 S4 | S2
         0 ms  S1 was asked to add S4 and remove S3
        28 ms  A joint configuration began           it needs a majority of the old voters (S1 S2 S3) and a majority of the new voters (S1 S2 S4)
        90 ms  The joint configuration ended         the voters are S1, S2 and S4
  368–4828 ms  S2 lost 21 elections                  requests to S1 and S3 were lost
      5000 ms  S1 crashed                            it was the leader of term 1
      5000 ms  The network was healed
      5045 ms  S2 lost term 23                       requests to S1 and S3 were lost
5264–14955 ms  S2 lost 43 elections                  its log was not up to date; S1 was down
      5382 ms  S2 ignores the vote requests of S4    it is in a later term, and doesn’t know that S4 is a voter
5382–14859 ms  S4 lost 43 elections                  S1 was down; S2 was in a later term
