      0 ms  S1 was told to campaign
     24 ms  S1 won term 1                      the first leader
    100 ms  S3 crashed
    132 ms  x = 1 is done                      S1 answered; 2 of 3 voters have the entry
    134 ms  x = 2 is done                      S1 answered; 2 of 3 voters have the entry
    134 ms  x = 3 is done                      S1 answered; 2 of 3 voters have the entry
    134 ms  x = 4 is done                      S1 answered; 2 of 3 voters have the entry
136–138 ms  4 more writes are done             the last: x = 8
    300 ms  S1 and S2 crashed
    300 ms  S3 was forced into a new cluster   it is the only voter
    300 ms  S3 restarted
    300 ms  x = 1 is lost on S3                it applied another entry instead, although the client was told “ok”
    300 ms  S1 was removed, according to S3    the voters are S2 and S3
    300 ms  x = 2 is lost on S3                it applied another entry instead, although the client was told “ok”
    300 ms  S2 was removed, according to S3    S3 is the only voter
    300 ms  State Machine Safety was violated  S3 applies entry 2 (term 2), but S1 applied an entry from term 1 at that index
    568 ms  S3 won term 3                      its own vote is a majority
    568 ms  Leader Completeness was violated   S3 becomes leader of term 3 without entry 9 (term 1), which S1 considered committed in term 1
    568 ms  x = 3 is lost on S3                it applied another entry instead, although the client was told “ok”
   1300 ms  S3 crashed                         it was the leader of term 3
   1300 ms  y = 1 is in doubt                  S3 went down before it answered
   1300 ms  S3 restarted
   1457 ms  S3 won term 4                      its own vote is a majority
   1457 ms  x = 4 is lost on S3                it applied another entry instead, although the client was told “ok”
   1457 ms  x = 5 is lost on S3                it applied another entry instead, although the client was told “ok”
   1457 ms  y = 1 took effect                  but nobody was told “ok”
