     0 ms  Network conditions changed  10% lost; a message takes 100 to 200 ms
     0 ms  Network conditions changed  no losses; a message takes 100 to 200 ms
