     0 ms  S1 was told to campaign
    52 ms  S1 won term 1                       the first leader
   134 ms  S1 crashed                          it was the leader of term 1
   370 ms  S2 won term 2                       it timed out, because S1 was down
   370 ms  S1 restarted
   456 ms  S2 was asked to make S1 the leader
   456 ms  y = 6 was refused                   S2 was handing over to S1
   488 ms  x = 5 is done                       S2 answered; 3 of 3 voters have the entry
   520 ms  S2 stepped down                     it heard of term 3 from S1
   535 ms  S1 won term 3                       S2 handed over to it
