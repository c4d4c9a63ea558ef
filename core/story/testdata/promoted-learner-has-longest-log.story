       0 ms  S1 was told to campaign
       0 ms  S1 won term 1                the first leader
       0 ms  S1 was asked to promote S4
    0–50 ms  8 messages were dropped      to S2, S3 and S4
      50 ms  S4 became a voter            the voters are S1, S2, S3 and S4
      50 ms  S1 crashed                   it was the leader of term 1
      50 ms  x = 1 is in doubt            S1 went down before it answered
398–9950 ms  S2 and S3 lost 82 pre-votes  their logs were not up to date; S1 was down
     398 ms  No node can win an election  S4 refuses shorter logs, but doesn’t campaign: it doesn’t count itself as a voter
