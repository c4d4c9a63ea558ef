     0 ms  S4 was told to campaign
     0 ms  S4 won term 1                the first leader
     0 ms  S1 was told to campaign
    17 ms  S4 stepped down              it heard of term 2 from S1
    29 ms  S1 won term 2                S2, S3, S4 and S5 voted for it
    29 ms  The network was cut          S1 S2 | S3 S4 S5
    29 ms  S1 crashed                   it was the leader of term 2
    29 ms  The network was healed
    29 ms  S5 was told to campaign
    29 ms  S5 won term 3                S3 and S4 voted for it
    29 ms  The network was cut          S1 S2 S3 S4 | S5
    29 ms  S5 crashed                   it was the leader of term 3
    29 ms  S1 restarted
    29 ms  The network was cut          S1 S2 S3 | S4 S5
    29 ms  S1 was told to campaign
    29 ms  S1 was told to campaign
    29 ms  S1 lost term 3               S5 won it
    61 ms  S1 won term 4                S2 and S3 voted for it
    61 ms  S1 crashed                   it was the leader of term 4
    61 ms  S5 restarted
    61 ms  The network was healed
    61 ms  S5 was told to campaign
    61 ms  S5 was told to campaign
    61 ms  S5 lost term 4               S1 won it
    61 ms  S5 won term 5                S3 and S4 voted for it
    61 ms  S2 and S3 discarded entries  a conflict with the leader’s log
