package core

// Scripts, links and saved runs omit settings that have the values below, and every later
// release must load them as the same run. So these values must never change. A new option
// gets the value that keeps the engine's earlier behaviour.

// BaseConfig returns the baseline configuration: scripts and saved runs list only the
// settings that differ from it. Its election timeouts are those of the Raft paper (§5.2,
// §9.3: 150 to 299 ms). Heartbeats every 50 ms are our own choice. Messages take 10 to 20
// ms.
func BaseConfig() Config {
	return Config{
		Seed:         1,
		TickInterval: Millisecond,
		Link:         Link{LatencyMin: 10 * Millisecond, LatencyMax: 20 * Millisecond},
		Disk: Disk{
			WriteMin: 1 * Millisecond, WriteMax: 5 * Millisecond,
			ApplyMin: 1 * Millisecond, ApplyMax: 2 * Millisecond,
		},
		Options: Options{
			ElectionTick:    150,
			ElectionTickTop: 299,
			HeartbeatTick:   50,
			MaxSizePerMsg:   1 << 20,
			MaxInflightMsgs: 256,
			ReportSnapshots: true,
		},
	}
}

// BaseClient returns the baseline client options: scripts and saved runs list only the
// options that differ from them.
func BaseClient() ClientOptions {
	return ClientOptions{
		Think:    100 * Millisecond,
		Timeout:  500 * Millisecond,
		Attempts: 20,
		Keys:     3,
		Reads:    400,
	}
}
