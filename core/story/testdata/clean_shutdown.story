     0 ms  S1 and S2 were shut down
     0 ms  S3 crashed
