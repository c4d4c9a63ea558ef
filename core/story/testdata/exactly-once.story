     0 ms  S1 was told to campaign
     0 ms  S1 won term 1                                 the first leader
     0 ms  A message was dropped                         from S1 to S3
     0 ms  S1 crashed                                    it was the leader of term 1
     0 ms  “append cart tea” is in doubt                 S1 went down before it answered
     0 ms  S2 was told to campaign
     0 ms  S2 won term 2                                 S3 voted for it
     0 ms  “append cart tea” was committed after all     but nobody was told “ok”
     0 ms  “append cart tea” is done                     S3 forwarded it to S2; 2 of 3 voters have the entry
     0 ms  S1 restarted
    50 ms  “delete cart” is done                         S2 answered; 3 of 3 voters have the entry
    50 ms  S2 crashed                                    it was the leader of term 2
    50 ms  “@anna/1 append cart tea” is in doubt         S2 went down before it answered
    50 ms  S3 was told to campaign
    50 ms  S3 won term 3                                 S1 voted for it
    50 ms  “@anna/1 append cart tea” was committed after all  but nobody was told “ok”
    50 ms  “@anna/1 append cart tea” was answered        its session shows that it is a retry
    50 ms  “@anna/2 append cart milk” is done            S3 answered; 2 of 3 voters have the entry
    50 ms  One copy of “@anna/1 append cart tea” was skipped  its session had already reached that number; another copy took effect
