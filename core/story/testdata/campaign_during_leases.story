      0 ms  S1 was told to campaign
     24 ms  S1 won term 1            the first leader
    100 ms  S1 crashed               it was the leader of term 1
    100 ms  S1 restarted
    100 ms  S1 was told to campaign
    321 ms  S2 won term 2            S3 voted for it
329–572 ms  S1 lost 2 elections      S2 and S3 ignored the request during a lease (CheckQuorum)
    344 ms  S2 stepped down          it heard of term 3 from S1
    579 ms  S2 won term 4            S3 voted for it
