       0 ms  S1 was told to campaign
       0 ms  S1 won term 1                             the first leader
     100 ms  S2 started                                it is not a member yet
     100 ms  S1 was asked to add S2 as a learner
     100 ms  S2 became a learner                       S1 is the only voter
     300 ms  S1 was asked to promote S2 and remove S1
     300 ms  A joint configuration began               it needs the only old voter (S1) and the only new voter (S2)
     334 ms  The joint configuration ended             S2 is the only voter
     334 ms  S1 still leads, as a non-member           it is no longer a voter, but doesn’t step down without StepDownOnRemoval
     334 ms  2 messages were dropped                   to S2
     334 ms  S1 crashed                                it was the leader of term 1
     516 ms  No leader can be elected                  a candidate can count on no old voter: S1 is down; S2 hasn’t learned that the joint configuration ended
685–2189 ms  S2 lost 8 elections                       S1 was down
