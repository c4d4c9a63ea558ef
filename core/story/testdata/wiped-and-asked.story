     0 ms  S1 was told to campaign
     0 ms  S1 won term 1                      the first leader
     0 ms  The network was cut                S1 S2 | S3
     0 ms  x = 1 is done                      S1 answered; 2 of 3 voters have the entry
     0 ms  S1 and S2 crashed
     0 ms  S2’s disk was wiped                the log, the term and the vote are gone
     0 ms  Durable Commit was violated        S2 loses entry 2 (term 1), which is committed, and now a majority of the voters (S2 and S3) does not have it on disk
     0 ms  S2 restarted
     0 ms  The network was healed
     0 ms  S3 was told to campaign
     0 ms  S3 won term 2
     0 ms  Leader Completeness was violated   S3 becomes leader of term 2 without entry 2 (term 1), which S1 considered committed in term 1
     0 ms  x = 1 is lost on S3                it applied another entry instead, although the client was told “ok”
     0 ms  State Machine Safety was violated  S3 applies entry 2 (term 2), but S1 applied an entry from term 1 at that index
     0 ms  x = 2 is done                      S3 answered; 2 of 3 voters have the entry
     0 ms  S1 restarted
