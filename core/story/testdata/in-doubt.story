     0 ms  S1 was told to campaign
     0 ms  S1 won term 1                  the first leader
     0 ms  S1 crashed                     it was the leader of term 1
     0 ms  x = 5 is in doubt              S1 went down before it answered
     0 ms  2 messages were dropped        to S2 and S3
     0 ms  S2 was told to campaign
     0 ms  S2 won term 2                  S3 voted for it
     0 ms  x = 5 is lost                  a newer leader committed without it; nobody was told “ok”
     0 ms  S1 restarted
    50 ms  S1 discarded 1 entry           a conflict with S2’s log
    50 ms  S2 crashed                     it was the leader of term 2
    50 ms  y = 7 is in doubt              S2 went down before it answered
    50 ms  2 messages were dropped        to S1 and S2
    50 ms  S3 was told to campaign
    50 ms  S3 won term 3                  S1 voted for it
    50 ms  y = 7 was committed after all  but nobody was told “ok”
    50 ms  S2 restarted
    50 ms  A message was held back        from S1 to S3
    50 ms  S1 crashed
    50 ms  z = 9 is in doubt              S1 went down before it answered
    50 ms  A read of z returned nothing   S3 answered
    50 ms  A message was released         from S1 to S3
    50 ms  z = 9 was committed after all  but nobody was told “ok”
    50 ms  S1 restarted
