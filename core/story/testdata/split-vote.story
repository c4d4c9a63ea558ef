     0 ms  The timeouts of S1 and S2 were set  to 167 ticks
   204 ms  The votes of term 1 were split      between S1 and S2
   405 ms  S2 won term 2                       the first leader
