        0 ms  S1 was told to campaign
       32 ms  S1 won term 1                      the first leader
      100 ms  The network was cut                S1 S2 | S3 S4 S5
      100 ms  x = 2 is stuck at S1               S1 can count on only 2 of 5 voters: the messages to S3, S4 and S5 were lost
      109 ms  The reply to x = 1 is stuck at S1  5 of 5 voters have the entry, but S1 can count on only 2 of 5 voters: the replies from S3, S4 and S5 were lost
      134 ms  x = 4 was lost on its way to S1    S4 forwarded it, but the link was cut; nobody was told “ok”
      135 ms  x = 3 is stuck at S1               S2 forwarded it, but S1 can count on only 2 of 5 voters: the messages to S3, S4 and S5 were lost
      314 ms  S4 won term 2                      S1 still thinks that it leads
      353 ms  x = 1 was committed                but its client still waits at S1
      791 ms  x = 5 is done                      S3 forwarded it to S4; 3 of 5 voters have the entry
      802 ms  x = 6 is done                      S4 answered; 3 of 5 voters have the entry
      820 ms  x = 7 is stuck at S1               S1 can count on only 2 of 5 voters: the messages to S3, S4 and S5 were lost
      820 ms  A read of x is stuck at S1         S1 can count on only 2 of 5 voters: the messages to S3, S4 and S5 were lost
      880 ms  A read of x returned 6             S3 answered
      920 ms  The network was healed
      983 ms  S1 stepped down                    it heard of term 2 from S4
      983 ms  A read of x got no answer          S1 stopped leading before it answered
1005–1022 ms  S1 and S2 discarded entries        a conflict with S4’s log
     1005 ms  x = 3 was overwritten              S4’s log replaced it; nobody was told “ok”
     1022 ms  x = 1 is done                      it survived in the new leader’s log, so S1 answered
     1022 ms  x = 2 was overwritten              S4’s log replaced it; nobody was told “ok”
     1022 ms  x = 7 was overwritten              S4’s log replaced it; nobody was told “ok”
     1291 ms  y = 1 is done                      S1 forwarded it to S4; 5 of 5 voters have the entry
     1320 ms  S2 crashed
     1354 ms  y = 2 is done                      S4 answered; 4 of 5 voters have the entry
     1420 ms  S4 took a snapshot                 up to index 7
     1420 ms  S4 compacted its log               its entries up to index 7 are gone
     1420 ms  S2 restarted
     1465 ms  S4 sent S2 a snapshot              S4 has compacted the entries that it would send
     1489 ms  S2 installed a snapshot            it now has the state as of index 7, without the entries
