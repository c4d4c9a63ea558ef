     0 ms  S1 was told to campaign
     0 ms  S1 won term 1                    the first leader
     0 ms  S1 was asked to remove S1
     0 ms  S1 was removed                   S2 is the only voter
     0 ms  S1 still leads, as a non-member  it is no longer a voter, but doesn’t step down without StepDownOnRemoval
     0 ms  2 messages were dropped          to S2
   138 ms  x = 5 is done                    S1 answered
