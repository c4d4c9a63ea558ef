//go:build etcd && linux

package etcdtest

// Phrases that several reports must have, or must not have.
const (
	replaceAfterBackup = `^Make a backup.*member remove.*member add`
	bringBack          = `(Bring back|Start|Restart)[^.]*MEMBER`

	otherStopped = `OTHER,? (stopped|was told to stop|failed to start)|OTHER (is|are) (missing|down)`
	anyStopped   = `(etcd-\d|S\d|[0-9a-f]{14,16}),? (stopped|was told to stop)`
	leaderLost   = `cluster (lost its leader|had no leader)|[Nn]o write could succeed`
	stillLeads   = `MEMBER (leads|has led)`
	onlyOneFell  = otherStopped + "|" + leaderLost
)

var healthy = []scenario{
	{name: "maintenance", run: maintenance, want: want{never: `suddenly|cannot explain|Bring back|Find out why|was slow|were slow|` + leaderLost}},
}

// The slowest come first, so that the others fill the time.
var faults = []scenario{
	{name: "slow-disk", run: slowDisk, want: want{"slow-disk", `disk of MEMBER was slow`, `wal_fsync_duration`, anyStopped + "|" + leaderLost}},
	{name: "slow-requests", run: slowRequests, want: want{"slow-requests", `slow on MEMBER`, `(?i)request`, anyStopped + `|disk of MEMBER was slow`}},

	{name: "alone-from-the-start", run: aloneFromTheStart, want: want{"no-majority", `OTHER and OTHER refused.*MEMBER`, `OTHER`, anyStopped + `|lost its leader|--election-timeout`}},
	{name: "two-of-three-down", run: twoOfThreeDown, want: want{"no-majority", `OTHER.*OTHER`, `OTHER and OTHER`, `MEMBER,? stopped|` + stillLeads}},
	{
		name: "added-member-never-starts", run: addedMemberNeverStarts,
		want: want{"added-member-missing", `Adding.*majority`, `force-new-cluster`, anyStopped + `|connections broke|` + stillLeads},
	},

	{
		name: "certificates-for-another-address", run: certificatesForAnotherAddress,
		want: want{"peer-certificate-name", `certificate`, `subject alternative names`, anyStopped + `|expired`},
	},
	{name: "certificates-expired", run: certificatesExpired, want: want{"peer-certificate-expired", `expired`, `Renew`, anyStopped}},
	{
		name: "certificate-of-unknown-authority", run: certificateOfUnknownAuthority,
		want: want{"peer-certificate-authority", `authority.*MEMBER|MEMBER.*authority`, `--peer-trusted-ca-file`, anyStopped + "|" + leaderLost},
	},
	{name: "http-against-tls", run: httpAgainstTLS, want: want{"peer-without-tls", `only one end used TLS`, `http and https`, anyStopped}},

	{name: "wal-damaged", run: walDamaged, want: want{"wal-damaged", `MEMBER could not start.*write-ahead log`, replaceAfterBackup, onlyOneFell}},
	{name: "database-damaged", run: databaseDamaged, want: want{"database-damaged", `MEMBER.*damaged database`, replaceAfterBackup, onlyOneFell}},
	{name: "database-zeroed", run: databaseZeroed, want: want{"database-unreadable", `MEMBER.*damaged database`, replaceAfterBackup, onlyOneFell}},
	{name: "database-lost", run: databaseLost, want: want{"database-missing", `MEMBER could not start.*missing`, replaceAfterBackup, onlyOneFell}},
	{
		name: "removed-member-restarts", run: removedMemberRestarts,
		want: want{"member-removed", `MEMBER had been removed`, `^Make a backup.*member add`, onlyOneFell + `|Out of memory|` + bringBack},
	},
	{
		name: "data-lost-started-as-new", run: dataLost("new"),
		want: want{"already-bootstrapped", `MEMBER started without data`, replaceAfterBackup, onlyOneFell},
	},
	{
		name: "data-lost-started-as-existing", run: dataLost("existing"),
		want: want{"raft-log-lost", `MEMBER.*log entries`, replaceAfterBackup, onlyOneFell},
	},
	{
		name: "cluster-id-mismatch", run: clusterIDMismatch,
		want: want{"cluster-id-mismatch", `cluster id.*MEMBER|MEMBER.*cluster id`, replaceAfterBackup, onlyOneFell},
	},
	{
		name: "database-full", run: databaseFull,
		want: want{"database-full", `quota`, `^Make a backup.*compact.*defrag.*alarm disarm`, anyStopped + `|disk (is|was) full|` + leaderLost},
	},

	{
		name: "told-to-stop-again-and-again", run: toldToStopAgainAndAgain,
		want: want{"restart-loop", `MEMBER.*(told to stop|signal)`, `probe`, `suddenly|restore from a snapshot|--election-timeout|` + stillLeads},
	},
	// The log of a killed member just ends, so it shows no fault.
	{
		name: "follower-killed", run: followerKilled,
		want:  want{"member-down", `MEMBER stopped`, bringBack, onlyOneFell + `|told to stop`},
		alone: &want{never: anyStopped},
	},
	{name: "leader-killed", run: leaderKilled, want: killedLeader, alone: &want{never: anyStopped}},
	{name: "leader-killed-console", run: leaderKilledWithConsoleFormat, notWith: "3.5", want: killedLeader, alone: &want{never: anyStopped}},
}

var killedLeader = want{"leader-stopped", `MEMBER,? stopped`, bringBack, otherStopped + `|told to stop|still thought|` + stillLeads}

var refusals = []scenario{
	{name: "data-folder-locked", run: dataFolderLocked, want: want{"database-slow-to-open", `MEMBER.*locked`, `second etcd`, anyStopped}},
	{name: "port-in-use", run: portInUse, want: want{"port-in-use", `port was already in use`, `process that has the port`, leaderLost}},
	{name: "unknown-flag", run: withFlag("no-such-flag", "1"), want: want{"flags-invalid", `could not start`, `flag`, leaderLost}},
	{name: "invalid-flag-value", run: withFlag("snapshot-count", "many"), want: want{"flags-invalid", `could not start`, `flag`, leaderLost}},
	{
		name: "election-timeout-too-short", run: withFlag("election-timeout", "200"),
		want: want{"timeouts-invalid", `could not start`, `five times .--heartbeat-interval`, leaderLost},
	},
	{name: "flag-and-variable", run: flagAndVariable, want: want{"flag-and-variable", `could not start`, `only once`, leaderLost}},
	{name: "name-not-in-initial-cluster", run: nameNotInInitialCluster, want: want{"name-not-in-cluster", `MEMBER could not start`, `--name`, onlyOneFell}},
	{name: "url-not-in-initial-cluster", run: urlNotInInitialCluster, want: want{"advertised-url-mismatch", `MEMBER could not start`, `same URL`, onlyOneFell}},
	{name: "joins-without-member-add", run: joinsWithoutMemberAdd, want: want{"member-count-unequal", `MEMBER could not join`, `member add`, onlyOneFell}},
	{name: "joins-cluster-that-is-down", run: joinsClusterThatIsDown, want: want{"cannot-fetch-cluster", `MEMBER could not join`, `another member runs`, anyStopped}},
	{name: "certificate-file-missing", run: certificateFileMissing, want: want{"certificate-file-missing", `did not exist`, `--cert-file`, leaderLost}},
	{name: "key-of-another-certificate", run: keyOfAnotherCertificate, want: want{"certificate-file-invalid", `certificate or key`, `fit its key`, leaderLost}},
	{name: "wal-lost", run: walStartLost, want: want{"wal-missing", `MEMBER could not start`, `^Make a backup.*snapshot restore`, stillLeads}},
	{name: "data-of-newer-release", run: dataOfNewerRelease, notWith: "3.7", want: want{"downgrade-refused", `MEMBER.*newer release`, `newer release`, stillLeads}},
}
