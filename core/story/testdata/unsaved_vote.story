     0 ms  S1 was told to campaign
     0 ms  S1 won term 1            the first leader
     0 ms  S2’s disk began to hang
     0 ms  S3 was told to campaign
    18 ms  S1 stepped down          it heard of term 2 from S3
    33 ms  S3 won term 2            S1 voted for it
