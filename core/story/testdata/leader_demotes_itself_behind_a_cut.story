     0 ms  S1 was told to campaign
     0 ms  S1 won term 1                         the first leader
     0 ms  The network was cut                   S1 | S2
     0 ms  S1 was asked to demote S1 and add S2
     0 ms  A joint configuration began           it needs the only old voter (S1) and the only new voter (S2)
     0 ms  S1 leads without a majority           it can count on no new voter: the messages to S2 were lost
   300 ms  S1 stepped down                       it hadn’t heard from a majority (CheckQuorum)
   300 ms  No leader can be elected
   786 ms  S1 lost term 2                        the request to S2 was lost
  1000 ms  The network was healed
  1058 ms  S1 lost term 3                        the request to S2 was lost
  1089 ms  S1 won term 4                         S2 voted for it
  1112 ms  S1 sent S2 a snapshot                 S1 has compacted the entries that it would send
  1124 ms  S2 installed a snapshot               it now has the state as of index 4, without the entries
  1176 ms  The joint configuration ended         S2 is the only voter
  1176 ms  S1 still leads, as a learner          it is no longer a voter, but doesn’t step down without StepDownOnRemoval
