     0 ms  S1 was told to campaign
     0 ms  S1 won term 1            the first leader
     0 ms  S2 crashed
     0 ms  “cas x 5 6” is in doubt  S2 went down before it answered
     0 ms  “cas x 5 6” was applied  but nobody was told “ok”
     0 ms  S2 restarted
