     0 ms  S1 was told to campaign
     0 ms  S1 won term 1                             the first leader
     0 ms  x = 1 is done                             S1 answered
     0 ms  “@a/1 nop x” changed nothing              the answer was “error: unknown verb "no…”
     0 ms  “@a/1 nop x” was answered                 its session shows that it is a retry
     0 ms  “@b/1 cas x 5 6” changed nothing          the answer was “differs: 1”
     0 ms  “@b/2 set x 2” is done                    S1 answered
     0 ms  One copy of “@b/1 cas x 5 6” was skipped  its session had already reached that number; another copy was applied, but changed nothing
