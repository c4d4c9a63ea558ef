       0 ms  S1 was told to campaign
       0 ms  S1 won term 1                 the first leader
       0 ms  S1 was asked to remove S1
       0 ms  S1 was removed                S2 is the only voter
       0 ms  S1 stepped down               it is no longer a voter (StepDownOnRemoval)
       0 ms  2 messages were dropped       to S2
234–9834 ms  S2 lost 43 pre-votes          its log was not up to date
     433 ms  No node can win an election   S1 refuses shorter logs, but doesn’t campaign: it doesn’t count itself as a voter
    1109 ms  x = 1 is still waiting at S1  no answer after 1109 ms
