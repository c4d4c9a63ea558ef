     0 ms  S1 was told to campaign 2 times
     0 ms  S1 lost term 1
     0 ms  S1 won term 2                    the first leader
     0 ms  The network was cut              S1 S2 | S3 S4 S5
     0 ms  x = 5 is stuck at S1             S1 can count on only 2 of 5 voters: the messages to S3, S4 and S5 were lost
     0 ms  The network was healed
     0 ms  S5 was told to campaign
     0 ms  S1 stepped down                  it heard of term 3 from S5
     0 ms  S5 won term 3                    S3 and S4 voted for it
     0 ms  The network was cut              S1 S2 S3 S4 | S5
     0 ms  The network was healed
     0 ms  S1 was told to campaign
     0 ms  S5 stepped down                  it heard of term 4 from S1
     0 ms  S1 won term 4                    S2 and S3 voted for it
     0 ms  The network was cut              S1 S2 S3 | S4 S5
     0 ms  S1 crashed                       it was the leader of term 4
     0 ms  x = 5 is in doubt                S1 went down before it answered
     0 ms  The network was healed
     0 ms  S5 was told to campaign
     0 ms  S5 won term 5                    S3 and S4 voted for it
     0 ms  S2 and S3 discarded entries      a conflict with the leader’s log
     0 ms  x = 5 was overwritten            another leader’s log replaced it; nobody was told “ok”
     0 ms  S1 restarted
    50 ms  S1 discarded 2 entries           a conflict with the leader’s log
