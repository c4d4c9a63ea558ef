     0 ms  S1 was told to campaign
     0 ms  S1 won term 1            the first leader
     0 ms  S2 was told to campaign
     0 ms  S1 crashed               it was the leader of term 1
     0 ms  S1’s disk was wiped      the log, the term and the vote are gone
     0 ms  S1 restarted
     0 ms  S1 was told to campaign
     0 ms  S1 lost term 1
     0 ms  S2 won term 2
