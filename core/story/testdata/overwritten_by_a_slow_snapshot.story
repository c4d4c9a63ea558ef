     0 ms  S1 was told to campaign
     0 ms  S1 won term 1            the first leader
     0 ms  The network was cut      S1 | S2 S3
     0 ms  x = 1 is stuck at S1     S1 can count on only 1 of 3 voters: the messages to S2 and S3 were lost
     0 ms  S2 was told to campaign
     0 ms  S2 won term 2            S1 still thinks that it leads
     0 ms  S2 took a snapshot       up to index 2
     0 ms  The network was healed
     0 ms  S2 sent S1 a snapshot
     0 ms  S1 stepped down          it heard of term 2 from S2
     0 ms  S3 was told to campaign
     3 ms  S1 installed a snapshot  it now has the state as of index 2, without the entries
     3 ms  x = 1 was overwritten    another leader’s snapshot replaced it; nobody was told “ok”
     3 ms  S2 stepped down          it heard of term 3 from S3
     3 ms  S3 won term 3            S1 voted for it
