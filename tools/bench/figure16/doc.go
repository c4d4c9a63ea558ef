// Package figure16 repeats an experiment of the Raft paper with the real library: how long are
// five servers without a leader after theirs has crashed (extended version, §9.3 and Figure 16;
// Raft dissertation §9.4)? It uses ten ranges of election timeouts. All times are virtual, so the
// same seed gives the same table on every machine.
//
// The settings are not tuned to match the published numbers. Where the two texts leave something
// open, our choice and its reason are listed below, and the second table shows what other choices
// lead to. This is not a benchmark of speed.
//
// These settings are from the texts:
//
//   - Five servers, with a heartbeat interval of half the shortest election timeout.
//   - A crash at a uniformly random moment of that interval. The interval begins with a heartbeat
//     to all followers at once, so their election timers start together.
//   - Logs of different lengths, so that two of the four remaining servers cannot win.
//   - A round of requests and answers, including the disk write, of 15 ms, on gigabit Ethernet.
//   - 1000 crashes for each range, and 100 for the range without randomness.
//
// These are our choices:
//
//   - How the 15 ms are divided. On such a network, a packet needs only a small part of a
//     millisecond, so nearly all of the time is the disk write before an answer. Messages take
//     0.1 to 0.3 ms, and answers that promise something (MsgVoteResp, MsgAppResp) take another
//     14.6 ms. We count the write as part of the answer's latency, because core's asynchronous
//     disks do one write at a time: if a write takes longer than the election timeout (12-24),
//     their queues never empty and no leader lasts. A candidate's own write happens while its
//     requests are under way, as the library permits with asynchronous storage writes. It is done
//     before the first answer arrives, so it costs no time.
//   - The tick. The paper's servers had continuous timers, but the library counts ticks. With a
//     tick of 0.1 ms, even the range of 1 ms has eleven different timeouts, and no result is off
//     by more than one tick.
//   - The logs. The leader proposes three entries just before the heartbeat. One follower
//     receives all three, one the first two, one only the first, and one none; MsgApps that would
//     make a log longer are dropped. Neither of the two followers with the shortest logs can get
//     three votes of five.
//   - The end. We stop the clock when a node becomes leader. The dissertation stops it when the
//     others hear of the new leader, which is one message later: 0.1 to 0.3 ms.
//   - The limit. A trial ends after 10 s at the latest, and then counts as 10 s.
//
// The results differ from the paper's. The traces show why:
//
//   - A node that refuses a vote restarts its election timer. raft.Step answers any message with
//     a higher term by calling becomeFollower, which resets the timer; in the paper (Figure 2;
//     dissertation §9.5) only granting a vote does that. In half of the trials, the first node to
//     time out has a log that is too short. Then all nodes wait for another whole timeout, and
//     more randomness does not help. That makes the longest trial of 150-200 more than three
//     times as long as published; with equal logs it is shorter than published.
//   - The median of 150-155 is therefore a matter of chance. About half of the trials end with
//     the first timeout, below 175 ms, and the others with the second or a later one, above 235
//     ms. The median falls on one side or the other: near 165 ms with the seeds 1 and 2, near 245
//     ms with 3, 4 and 5. In the dissertation's curve, 29 % end with the first timeout, and the
//     median of 287 ms is beyond it because of split votes. Here votes are hardly ever split,
//     because a request arrives after 0.2 ms. What matters is how much of the 15 ms passes before
//     the request arrives, and the texts do not say. With 2 ms, the split votes are back and the
//     median is the published one; with 7.5 ms, most votes are split.
//   - A candidate that three others refuse becomes a follower (quorum.VoteLost) and restarts its
//     timer when the third answer arrives. So a split vote costs a timeout and the round of 15
//     ms, and differences in the answers' latency spread the timers. That is why even the range
//     without randomness elects a leader. If the latency never varies, it elects none within 10
//     s.
//   - 12-24 leaves less time than a round of 15 ms needs: candidates and voters time out while
//     answers are being written. The published curve begins at 15 ms. With a crash at most 6 ms
//     after the heartbeat and a timeout of at least 12 ms, that election took at most 9 ms, so
//     the round in that run was shorter than the rough 15 ms of the caption. With a round of 9
//     ms, the mean and the longest trial are close to the published ones.
//
// Read options.go (the settings), trial.go (one crash), experiment.go (how time passes) and
// report.go (the tables).
//
//	trials, err := figure16.Measure(ctx, figure16.TimeoutRanges()[2], figure16.Defaults())
//	fmt.Println(figure16.Summarize(figure16.Downtimes(trials)).Median)
package figure16
