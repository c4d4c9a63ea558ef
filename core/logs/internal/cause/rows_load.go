package cause

// loadRows are about slow disks, processors and networks.
var loadRows = []Row{
	{
		ID: "slow-disk", Rank: Degraded,
		Messages: []Message{{"3.4-3.7", "slow fdatasync"}, {"3.0-3.4", "sync duration of <took>, expected less than"}},
		Says:     "The disk of {member} was slow: one write took {took}.",
		Remedy:   []Step{{"Check the disk of {member}. The 99th percentile of etcd_disk_wal_fsync_duration_seconds should be below 10 ms.", "op-guide/hardware/#disks"}},
	},
}
