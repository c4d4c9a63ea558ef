     0 ms  S1 was told to campaign
     0 ms  S1 won term 1                        the first leader
     0 ms  S1 was asked to make S2 the leader
     0 ms  S1 was asked to make S1 the leader
     0 ms  S1 gave up handing over to S2        it was asked to make another node the leader
     0 ms  S2 was told to campaign
     0 ms  S1 stepped down                      it heard of term 2 from S2
     0 ms  S3 was asked to make S3 the leader
     0 ms  S1 ignored the request to hand over  it was in a later term
