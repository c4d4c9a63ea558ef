     0 ms  S1 was told to campaign
    24 ms  S1 won term 1            the first leader
    74 ms  S1’s disk began to hang
  1074 ms  S1 is stuck              it must write, but its disk hangs
  1074 ms  x = 5 is stuck at S1     S1’s disk hangs
  1316 ms  S2 won term 2            S1 still thinks that it leads
  1316 ms  S1’s disk works again
  1316 ms  S1 stepped down          it heard of term 2 from S2
  1334 ms  S1 discarded 1 entry     a conflict with S2’s log
  1344 ms  x = 5 was overwritten    S2’s log replaced it; nobody was told “ok”
