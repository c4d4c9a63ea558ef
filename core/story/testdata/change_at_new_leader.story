     0 ms  S1 was told to campaign
     0 ms  S1 won term 1                         the first leader
     0 ms  S1 crashed                            it was the leader of term 1
     0 ms  x = 1 is in doubt                     S1 went down before it answered
     0 ms  S2 was told to campaign
    36 ms  S2 won term 2                         S3 voted for it
    36 ms  S2 was asked to remove S1
    36 ms  The request to remove S1 was refused  a new leader must first apply the log that it inherited
