//go:build etcd && linux

package etcdtest

// Phrases that several reports must have, or must not have.
const (
	replaceAfterBackup = `^Check that the other.*Make a backup.*member remove.*member add`
	recoverAfterCopy   = `^Stop client writes, and don't start any member.*Copy every data directory.*snap/db.*docs/recovery.md`
	bringBack          = `(Bring back|Start|Restart)[^.]*MEMBER`

	otherStopped = `OTHER,? (stopped|received a stop signal|failed to start)|OTHER (is|are) (missing|down)`
	anyStopped   = `(etcd-\d|S\d|[0-9a-f]{14,16}),? (stopped|received a stop signal)`
	leaderLost   = `cluster (lost its leader|had no leader)|[Nn]o write could succeed`
	stillLeads   = `MEMBER (became the|is the last) leader`
	onlyOneFell  = otherStopped + "|" + leaderLost
)

var healthy = []scenario{
	{name: "maintenance", run: maintenance, want: want{never: `suddenly|cannot explain|Bring back|Find out why|was slow|were slow|` + leaderLost}},
}

// The slowest come first, so that the others fill the time.
var faults = []scenario{
	{name: "slow-disk", run: slowDisk, want: want{"slow-disk", `disk on MEMBER was slow`, `wal_fsync_duration`, anyStopped + "|" + leaderLost}},
	{name: "slow-requests", run: slowRequests, want: want{"slow-requests", `slow on MEMBER`, `(?i)request`, anyStopped + `|disk on MEMBER was slow`}},

	{name: "alone-from-the-start", run: aloneFromTheStart, want: want{"no-majority", `OTHER and OTHER refused.*MEMBER`, `OTHER`, anyStopped + `|lost its leader|--election-timeout`}},
	{name: "two-of-three-down", run: twoOfThreeDown, want: want{"no-majority", `OTHER.*OTHER`, `OTHER and OTHER`, `MEMBER,? stopped|snapshot restore|` + stillLeads}},
	{
		name: "added-member-never-starts", run: addedMemberNeverStarts, fix: startAddedMember,
		want: want{"added-member-missing", `Adding.*quorum`, `Start S2`, anyStopped + `|connections broke|force-new-cluster|` + stillLeads},
	},

	{
		name: "certificates-for-another-address", run: certificatesForAnotherAddress, fix: issueCertificates,
		want: want{"peer-certificate-name", `certificate`, `subject alternative names`, anyStopped + `|expired`},
	},
	{name: "certificates-expired", run: certificatesExpired, fix: issueCertificates, want: want{"peer-certificate-expired", `expired`, `Renew`, anyStopped}},
	{
		name: "certificate-of-unknown-authority", run: certificateOfUnknownAuthority, fix: issueCertificates,
		want: want{"peer-certificate-authority", `(authority|\bCA\b).*MEMBER|MEMBER.*(authority|\bCA\b)`, `--peer-trusted-ca-file`, anyStopped + "|" + leaderLost},
	},
	{name: "http-against-tls", run: httpAgainstTLS, fix: listenWithoutTLS, want: want{"peer-without-tls", `only one end used TLS`, `http or https`, anyStopped}},

	{name: "wal-damaged", run: walDamaged, want: want{"wal-damaged", `MEMBER could not start.*WAL`, replaceAfterBackup, onlyOneFell}},
	{name: "database-damaged", run: databaseDamaged, want: want{"database-damaged", `MEMBER.*damaged database`, replaceAfterBackup, onlyOneFell}},
	{name: "database-zeroed", run: databaseZeroed, want: want{"database-unreadable", `MEMBER.*damaged database`, replaceAfterBackup, onlyOneFell}},
	{name: "database-lost", run: databaseLost, want: want{"database-missing", `MEMBER could not start.*missing`, replaceAfterBackup, onlyOneFell}},
	{
		name: "removed-member-restarts", run: removedMemberRestarts,
		want: want{"member-removed", `MEMBER had been removed`, `^Check that the other.*Make a backup.*member add`, onlyOneFell + `|Out of memory|` + bringBack},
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
		want:  want{"cluster-id-mismatch", `cluster ID.*MEMBER|MEMBER.*cluster ID`, replaceAfterBackup, onlyOneFell},
		alone: &want{"cluster-id-mismatch", `cluster ID`, `Find the member`, onlyOneFell + `|member remove`},
	},
	{
		name: "database-full", run: databaseFull,
		want: want{"database-full", `quota`, `^Check the members.*Make a backup.*compact.*defrag.*alarm disarm`, anyStopped + `|disk (is|was) full|` + leaderLost},
	},

	{
		name: "told-to-stop-again-and-again", run: toldToStopAgainAndAgain, fix: startAgain,
		want: want{"restart-loop", `MEMBER.*signal`, `probe`, `suddenly|restore from a snapshot|--election-timeout|` + stillLeads},
	},
	// The log of a killed member just ends, so it shows no fault.
	{
		name: "follower-killed", run: followerKilled,
		want:  want{"member-down", `MEMBER stopped`, bringBack, onlyOneFell + `|received a stop signal`},
		alone: &want{never: anyStopped},
	},
	{name: "leader-killed", run: leaderKilled, want: killedLeader, alone: &want{never: anyStopped}},
	{name: "leader-killed-console", run: leaderKilledWithConsoleFormat, notWith: "3.5", want: killedLeader, alone: &want{never: anyStopped}},
}

// A member's own log does not show how the others are.
var lostDatabaseAlone = &want{"database-missing", `MEMBER could not start`, `only if the other members have a leader`, otherStopped}

var damagedWALAlone = &want{"wal-damaged", `MEMBER could not start`, `leave the data untouched|only if the other members have a leader`, `snapshot restore`}

var recoveries = []scenario{
	{
		name: "two-of-three-databases-lost", run: databasesLost(2, 3),
		want:  want{"database-missing", `could not start`, recoverAfterCopy, `member remove`},
		alone: lostDatabaseAlone,
	},
	{
		name: "two-of-five-databases-lost", run: databasesLost(2, 5),
		want:  want{"database-missing", `could not start`, replaceAfterBackup, `snapshot restore`},
		alone: lostDatabaseAlone,
	},
	{
		name: "only-database-lost", run: onlyDatabaseLost,
		want: want{"database-missing", `MEMBER could not start`, recoverAfterCopy, `member remove`},
	},
	{
		name: "separate-wal-damaged", run: separateWALDamaged(3),
		want: want{"wal-damaged", `MEMBER could not start`, replaceAfterBackup, `snapshot restore`},
	},
	{
		name: "only-separate-wal-damaged", run: separateWALDamaged(1),
		want: want{"wal-damaged", `MEMBER could not start`, recoverAfterCopy, `member remove`},
	},
	{
		name: "survivor-is-stale", run: survivorIsStale,
		want:  want{"wal-damaged", `could not start`, recoverAfterCopy, `member remove`},
		alone: damagedWALAlone,
	},
	{
		name: "all-wals-damaged", run: allWALsDamaged,
		want:  want{"wal-damaged", `could not start`, recoverAfterCopy, `member remove|snapshot save`},
		alone: damagedWALAlone,
	},
	{
		name: "restored-apart", run: restoredApart,
		want:  want{"separate-clusters", `three separate clusters`, recoverAfterCopy, `snapshot restore|member remove`},
		alone: &want{"restored-from-snapshot", `restored snapshot`, `Check that all members`, `snapshot restore`},
	},
	{
		name: "added-address-taken", run: addedAddressTaken,
		want: want{"added-member-missing", `Adding.*quorum`, `^Check that MEMBER.*Start S2.*Make a backup.*force-new-cluster`, anyStopped},
	},
	{
		name: "data-differs", run: dataDiffers, fix: identifyByHash,
		want:  want{"data-differs", `differed`, `^Find the member whose data differs.*Make a backup.*member remove.*alarm disarm`, `snapshot restore`},
		alone: &want{cause: "|corruption-alarm", never: `snapshot restore`}, // Only 3.5 logs the alarm on each member.
	},
	{
		name: "last-record-torn", run: lastRecordTorn, fix: startWith("3.5"), notWith: "3.6 3.7",
		want: want{"wal-damaged", `MEMBER could not start`, `^Start MEMBER with the latest patch version`, `snapshot restore`},
	},
	{
		name: "v2-records-in-wal", run: v2RecordsInWAL, fix: flushV2Records, notWith: "3.5 3.7",
		want: want{"v2-data", `v2 API`, `3\.5\.32.*check v2store.*--snapshot-count=1`, `snapshot restore`},
	},
}

var killedLeader = want{"leader-stopped", `MEMBER,? stopped`, bringBack, otherStopped + `|received a stop signal|still thought|` + stillLeads}

var refusals = []scenario{
	{name: "data-folder-locked", run: dataFolderLocked, fix: giveOwnFolder, want: want{"database-slow-to-open", `MEMBER.*locked`, `second etcd`, anyStopped}},
	{name: "port-in-use", run: portInUse, fix: startAgain, want: want{"port-in-use", `port was already in use`, `process that is using the port`, leaderLost}},
	{name: "unknown-flag", run: withFlag("no-such-flag", "1"), fix: withoutFlag("no-such-flag"), want: want{"flags-invalid", `could not start`, `flag`, leaderLost}},
	{name: "invalid-flag-value", run: withFlag("snapshot-count", "many"), fix: withoutFlag("snapshot-count"), want: want{"flags-invalid", `could not start`, `flag`, leaderLost}},
	{
		name: "election-timeout-too-short", run: withFlag("election-timeout", "200"), fix: withoutFlag("election-timeout"),
		want: want{"timeouts-invalid", `could not start`, `five times .--heartbeat-interval`, leaderLost},
	},
	{name: "flag-and-variable", run: flagAndVariable, fix: withoutVariable, want: want{"flag-and-variable", `could not start`, `only once`, leaderLost}},
	{name: "name-not-in-initial-cluster", run: nameNotInInitialCluster, fix: correctPeerURLs, want: want{"name-not-in-cluster", `MEMBER could not start`, `--name`, onlyOneFell}},
	{name: "url-not-in-initial-cluster", run: urlNotInInitialCluster, fix: correctPeerURLs, want: want{"advertised-url-mismatch", `MEMBER could not start`, `same URL`, onlyOneFell}},
	{name: "joins-without-member-add", run: joinsWithoutMemberAdd, fix: addBeforeStart, want: want{"member-count-unequal", `MEMBER could not join`, `member add`, onlyOneFell}},
	{name: "joins-cluster-that-is-down", run: joinsClusterThatIsDown, fix: correctPeerURLs, want: want{"cannot-fetch-cluster", `MEMBER could not join`, `another member is running`, anyStopped}},
	{name: "certificate-file-missing", run: certificateFileMissing, fix: issueCertificates, want: want{"certificate-file-missing", `did not exist`, `--cert-file`, leaderLost}},
	{name: "key-of-another-certificate", run: keyOfAnotherCertificate, fix: issueCertificates, want: want{"certificate-file-invalid", `certificate or key`, `match its key`, leaderLost}},
	{name: "wal-lost", run: walStartLost, want: want{"wal-missing", `MEMBER could not start`, recoverAfterCopy, stillLeads}},
	{name: "data-of-newer-release", run: dataOfNewerRelease, fix: startWith(""), notWith: "3.7", want: want{"downgrade-refused", `MEMBER.*newer version`, `newer version`, stillLeads}},
}
