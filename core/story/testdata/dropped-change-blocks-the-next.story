     0 ms  S1 was told to campaign
     0 ms  S1 won term 1                                 the first leader
     0 ms  S1 was asked to add S4 as a learner
     0 ms  The request to add S4 as a learner was refused  S1 has too many uncommitted entries
    28 ms  x = 1234567890 is done                        S1 answered; 3 of 3 voters have the entry
 10000 ms  S1 was asked to add S4 as a learner
 10000 ms  The request to add S4 as a learner was refused  S1 dropped an earlier change because of its size limit, but still counts it as pending
