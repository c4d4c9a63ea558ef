        0 ms  S1 was told to campaign
       29 ms  S1 won term 1                    the first leader
       50 ms  The network was cut              S1 S2 S3 | S4 S5
       62 ms  x = 1 was lost on its way to S1  S4 forwarded it, but the link was cut; nobody was told “ok”
       95 ms  x = 2 is done                    S1 answered; 3 of 5 voters have the entry
 439–2924 ms  S4 and S5 lost 14 elections      requests to S1, S2 and S3 were lost
     2050 ms  x = 3 was refused                S5 knew no leader
     3050 ms  The network was healed
3151–3166 ms  S4 and S5 lost 2 elections       requests to S1, S2 and S3 were lost
     3162 ms  S1 stepped down                  it heard of term 16 from S5
     3182 ms  S5 lost term 16                  its log was not up to date
     3370 ms  S1 won term 17                   S2 and S4 voted for it
