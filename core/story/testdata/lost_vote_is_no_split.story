      0 ms  S1 was told to campaign
     24 ms  S1 won term 1             the first leader
    100 ms  3 one-way links were cut  among S1, S2 and S3
    100 ms  S1 crashed                it was the leader of term 1
    100 ms  S1 restarted
    100 ms  No leader can be elected
454–611 ms  S2 lost 2 elections       the request to S3 was lost; S1’s vote was lost
    573 ms  S3 lost term 2            the request to S1 was lost; S2 had chosen another node
