     0 ms  S1 was told to campaign
     0 ms  S1 won term 1                        the first leader
     0 ms  x = old is done                      S1 answered; 3 of 3 voters have the entry
     0 ms  S1 was asked to make S2 the leader
     0 ms  A message was held back              from S1 to S2
   150 ms  S1 gave up handing over to S2
   250 ms  The network was cut                  S1 | S2 S3
   250 ms  The link from S1 to S2 was repaired
   250 ms  S2 campaigned on a late order        S1 had already given up handing over to it, but a hand-over overrides the voters’ leases
   250 ms  The network was cut                  S1 | S2 S3
   250 ms  S2 won term 2                        S1 still thinks that it leads
   250 ms  x = new is done                      S2 answered; 2 of 3 voters have the entry
   250 ms  A read of x returned old             S1 answered from its lease, without asking a majority
   250 ms  Linearizability was violated         The read of x at S1 returned old, but "set x new" had been acknowledged before it was sent: it could only return new
