package cause

import "slices"

// alarms are the messages about any alarm. The alarm's name is elsewhere in the message, or in a field.
var alarms = []Message{
	{"3.4-3.5", "alarm raised"},
	{"3.3-3.4", "alarm <*> raised by peer"},
	{"3.5-3.7", "due to an alarm"},
	{"", "Alarm on etcd"}, // k3s and RKE2
	{"", "Errors present on etcd cluster"},
}

// These steps belong to several remedies.
var (
	CheckAlarm  = Step{Text: "Check whether an alarm is still active. Run `etcdctl alarm list`. Once you have fixed the cause, clear the alarm with `etcdctl alarm disarm`.", Docs: "op-guide/maintenance/"}
	checkVolume = Step{Text: "Check `--data-dir` and its volume. If the old data still exists in another location, point etcd at that location and start the member again." + Caution, Docs: "op-guide/configuration/#member", General: "Check the data directory and its volume. If the old data still exists in another location, point the member at that location and start it again." + Caution}
	KeepQuota   = Step{Text: "Keep the database from filling up again. Set `--auto-compaction-retention`, unless Kubernetes already runs compaction for you. If the current keys alone fill the database, raise `--quota-backend-bytes`.", Docs: "op-guide/maintenance/#auto-compaction"}
)

// dataRows are about the files of a member.
var dataRows = []Row{
	{
		ID: "wal-damaged", Label: "damaged WAL", Rank: Fatal, Topic: files, AtStart: true,
		Messages: []Message{
			{"3.0-3.7", "walpb: crc mismatch"}, {"3.0-3.5", "wal: crc mismatch"}, {"3.2-3.7", "max entry size limit exceeded"},
			{"3.2-3.7", "wal: slice bounds out of range"}, {"3.0-3.7", "wal: conflicting metadata found"}, {"3.0-3.7", "unexpected block type"},
			{"3.0-3.6", "proto: Record: illegal tag"}, {"3.4-3.7", "failed to read WAL, cannot be repaired"}, {"3.4-3.7", "failed to repair WAL"},
			{"3.0-3.4", "read wal error (<*>) and cannot be repaired"}, {"3.0-3.4", "WAL error (<*>) cannot be repaired"}, {"2.0", "read wal error: "},
		},
		Unless:  []string{"wal: snapshot", "wal: file not found"},
		Says:    "{member} could not start because the WAL was damaged.",
		MayNeed: ReplaceLog,
	},
	{
		ID: "wal-missing", Label: "incomplete WAL", Rank: Fatal, Topic: files, AtStart: true,
		Messages: []Message{
			{"3.0-3.7", "wal: file not found"}, {"3.0-3.7", "wal: snapshot not found"}, {"3.0-3.7", "wal: snapshot mismatch"},
			{"3.6-3.7", "wal: file sequence numbers"},
		},
		Says:    "{member} could not start because the WAL was incomplete or did not match the snapshot.",
		MayNeed: ReplaceLog,
	},
	{
		ID: "database-missing", Label: "missing database", Rank: Fatal, Topic: files, AtStart: true,
		Messages: []Message{
			{"3.4-3.7", "failed to recover v3 backend from snapshot"}, {"3.4-3.7", "failed to find [SNAPSHOT-INDEX].snap.db"},
			{"3.4-3.7", "failed to find database snapshot file"}, {"3.1-3.4", "recovering backend from snapshot error"},
			{"3.0-3.7", "database file (<*>) of the backend is missing"}, {"3.0-3.7", "database file (<*>) does not match with snapshot"},
		},
		Says:    "{member} could not start because the database file was missing or older than the last snapshot.",
		MayNeed: ReplaceData,
	},
	{
		ID: "database-damaged", Label: "damaged database", Rank: Fatal, Topic: files,
		Messages: []Message{
			{"3.1-3.7", "freepages: failed to get all reachable pages"}, {"3.1-3.7", "invalid freelist page"}, {"3.0-3.7", "invalid page type"},
			{"3.0-3.7", "page <*> already freed"}, {"3.4-3.7", "Page expected to be"}, {"3.4-3.7", "has unexpected type/flags"},
			{"3.0-3.7", "above high water mark"}, {"3.0-3.7", "invalid meta pages"}, {"3.0-3.7", "misplaced bucket header"},
			{"3.4-3.7", "failed to unmarshal mvccpb.KeyValue"}, {"3.4-3.7", "range failed to find revision pair"},
			{"3.0-3.4", "range cannot find rev"},
		},
		Says:    "{member} found a damaged database file.",
		MayNeed: ReplaceData,
	},
	{
		ID: "database-unreadable", Label: "damaged database", Rank: Fatal, Topic: files, AtStart: true,
		Messages: []Message{
			{"3.4-3.7", "failed to open database"}, {"3.0-3.4", "cannot open database at"}, {"3.6-3.7", "both meta pages are invalid"},
			{"3.6-3.7", "failed to map db file"}, {"3.6-3.7", "Opening bbolt db (<*>) failed"},
		},
		With:    []string{"invalid database", "checksum error", "version mismatch", "file size too small"},
		Says:    "{member} could not start because of a damaged database file.",
		MayNeed: ReplaceData,
	},
	{
		ID: "database-not-opened", Label: "cannot open database", Rank: Fatal, Topic: files,
		Messages: []Message{{"3.4-3.7", "failed to open database"}, {"3.0-3.4", "cannot open database at"}},
		Says:     "{member} could not open the database file.",
		Remedy:   []Step{{Text: "Read the error at the end of the panic message, or in the log line before it. The error says whether `member/snap/db` is damaged, or whether etcd lacks permissions, disk space or memory.", Docs: "learning/persistent-storage-files/", General: "Read the error at the end of the panic message, or in the log line before it."}},
	},
	{
		ID: "data-undecodable", Label: "unreadable data", Rank: Fatal, Topic: files,
		Messages: []Message{{"3.0-3.7", "unmarshal should never fail"}},
		Says:     "{member} crashed on data that could not be decoded, probably because the data was damaged or came from an incompatible version.",
		Guess:    true,
		Remedy: []Step{
			{Text: "If the crashes began with an upgrade, go back to the previous version. Copy the data directory first. Then upgrade one minor version at a time.", Docs: "upgrades/upgrading-etcd/"},
		},
		MayNeed: ReplaceIfAgain,
	},
	{
		// A stack trace can also match this row; see fact.MatchTrace. The row has no MayNeed, because a bug in etcd can
		// produce the same trace at every start, even if the data is intact.
		ID: DatabasePanic, Label: "database crash", Rank: Fatal, Topic: files,
		Messages: []Message{{"3.0-3.7", "invalid page allocation"}},
		Unless:   []string{"concurrent map", "deadlock", "sync: ", "tx closed", "database not open", "out of memory", "cannot allocate", "no space left", "input/output error", "permission denied"},
		Says:     "{member} crashed, probably because of a damaged database file.",
		Guess:    true,
		Remedy: []Step{
			{Text: "Copy the data directory, and check the database in the copy. `bbolt check member/snap/db` finds damaged pages, but not damaged keys. `dmesg` may show a memory or disk error.", Docs: "op-guide/data_corruption/", General: "Copy the data directory before you change anything in it."},
			{Text: "Search etcd's issue tracker for the error before you change any data. A bug can cause the same crash.", General: "Search the program's issue tracker for the error."},
		},
	},
	{
		ID: "memory-fault", Label: "memory fault", Rank: Fatal, Topic: files,
		Messages: []Message{{"", "unexpected fault address"}},
		Says:     "{member} crashed with a memory fault, which usually means that the database file is damaged or truncated.",
		MayNeed:  ReplaceIfAgain,
	},
	{
		ID: "wal-empty", Label: "no member ID", Rank: Fatal, Topic: files, AtStart: true,
		Messages: []Message{{"3.0-3.7", "cannot use none as id"}},
		Says:     "{member} found no member ID at startup, probably because the WAL was empty.",
		Guess:    true,
		MayNeed:  ReplaceLog,
	},
	{
		ID: "raft-log-lost", Label: "lost log entries", Rank: Fatal, Topic: files, ProvesPeer: true,
		Messages: []Message{{"3.0-3.7", "tocommit(<*>) is out of range [lastIndex("}},
		Says:     "{member} crashed after losing Raft log entries that the leader relied on, probably because the data directory was wiped or rolled back.",
		Guess:    true,
		MayNeed:  ReplaceData,
		Remedy:   []Step{checkVolume},
	},
	{
		ID: "raft-state-inconsistent", Label: "inconsistent data", Rank: Fatal, Topic: files,
		Messages: []Message{
			{"3.0-3.7", "state.commit <*> is out of range"}, {"3.0-3.7", "applied(<*>) is out of range"}, {"3.0-3.7", "missing log entry [last"},
			{"3.0-3.7", "conflict with committed entry"}, {"3.4-3.7", "unexpected committed entry index"},
			{"3.4-3.6", "failed to recover from snapshot"},
		},
		Says:    "{member} crashed because the stored Raft log was inconsistent with the rest of the data.",
		MayNeed: ReplaceData,
	},
	{
		ID: "snapshot-damaged", Label: "damaged snapshot", Rank: Degraded, Topic: files,
		Messages: []Message{
			{"3.4-3.7", "snap file is corrupt"}, {"3.4-3.7", "failed to read empty snapshot file"}, {"3.0-3.7", "snap: crc mismatch"},
			{"3.0-3.7", "snap: empty snapshot"}, {"3.0-3.4", "corrupted snapshot file"},
		},
		Says:   "{member} found a damaged snapshot file.",
		Remedy: []Step{{Text: "Check that {member} started anyway. etcd sets the file aside and tries an older snapshot. Look for disk errors (`dmesg`), and for a power failure before this startup.", Docs: "op-guide/data_corruption/", General: "Check that {member} started anyway. Look for disk errors (`dmesg`), and for a power failure before this startup."}},
	},
	{
		ID: "wal-repaired", Label: "WAL repaired", Rank: Symptom, Info: true,
		Messages: []Message{{"3.0-3.7", "repaired WAL"}},
		Says:     "{member} repaired the WAL at startup by truncating an incomplete last record.",
		Remedy:   []Step{{Text: "Check how the previous process ended. A crash, a power failure or a full disk can interrupt a write. The repair itself needs no further action.", Docs: "learning/persistent-storage-files/", General: AsItIs}},
	},
	{
		ID: EntriesDiscarded, Label: "WAL entries discarded", Rank: Symptom, Info: true,
		Messages: []Message{{"3.4-3.7", "discarding uncommitted WAL entries"}, {"3.0-3.4", "discarding <*> uncommitted WAL entries"}},
		Says:     "{member} discarded uncommitted WAL entries to force a new cluster, and those entries may include acknowledged writes.",
		Remedy:   []Step{{Text: "Keep the other members' data directories, and every earlier copy of the data. Those directories, and copies made before the new cluster was forced, may still contain the discarded writes. Glassraft's manual (`docs/recovery.md`) explains how to read them.", General: "Keep the other members' data directories, and every earlier copy of the data. Those directories, and copies made before the new cluster was forced, may still contain the discarded writes."}},
	},
	{
		ID: "hashes-not-compared", Label: "data not compared", Rank: Symptom,
		Messages: []Message{{"3.4-3.7", "failed hash kv request"}, {"3.4-3.7", "failed to get hashKV"}, {"3.3-3.4", "cannot check the hash of peer"}, {"3.3-3.4", "hash-kv error"}},
		With:     []string{"future revision", "has been compacted"},
		Says:     "{member} could not compare data with a peer because one side did not have the requested revision, so the corruption check was inconclusive.",
		Remedy:   []Step{{Text: "Compare the members while no client is writing. `etcdctl endpoint status --cluster -w json` must then show the same revision for every member. If the revisions differ, so does the members' data.", Docs: "op-guide/data_corruption/"}},
	},
	{
		ID: "storage-version-unknown", Label: "storage version unknown", Rank: Symptom,
		Messages: []Message{{"3.6-3.7", "cannot detect storage schema version"}, {"3.6-3.7", "Failed to detect schema version"}},
		With:     []string{"missing confstate"},
		Says:     "{member} could not detect the storage version because the database lacked a field that newer versions write.",
		Remedy:   []Step{{Text: "Save a snapshot, and upgrade to the latest patch version. Leave the data directory as it is. `etcdctl endpoint status` then shows whether the member knows its storage version.", Docs: "upgrades/upgrade_3_6/"}},
	},
	{
		ID: "auth-revision-old", Label: "write skipped", Rank: Degraded,
		Messages: []Message{{"3.3-3.7", "failed to apply request"}},
		With:     []string{"auth: revision in header is old"},
		Says:     "{member} skipped a request that had an outdated auth revision; if another member applied that request, the members' data now differs.",
		Remedy:   []Step{{Text: "Compare the members while no client is writing. `etcdctl endpoint status --cluster -w json` must show the same revision for every member, and `etcdctl endpoint hashkv --cluster` must show the same hash. If both match, all members rejected the request. If not, stop all writes and copy every data directory.", Docs: "op-guide/data_corruption/"}},
	},
	{
		ID: "data-differs", Label: "members' data differs", Rank: Blocking, Topic: corruption,
		Messages: []Message{
			{"3.3-3.7", "etcdserver: corrupt cluster"}, {"3.3-3.7", "found data inconsistency with peers"},
			{"3.4-3.7", "found different hash values from remote peer"}, {"3.4-3.7", "found hash mismatch"},
			{"3.5", "failed compaction hash check"}, {"3.4-3.7", "same compact revision then hashes must match"},
			{"3.3-3.4", "mismatched hashes <*> for revision"},
		},
		Says:    "A corruption check found that the members' data differed.",
		MayNeed: ReplaceDiffering,
	},
	{
		ID: "corruption-alarm", Label: "CORRUPT alarm", Rank: Blocking, Topic: corruption,
		Messages: slices.Concat(alarms, []Message{{"3.4-3.7", "Health check error"}, {"3.2-3.7", "health error"}}),
		With:     []string{"CORRUPT"},
		Says:     "The CORRUPT alarm was active: etcd had found that the members' data differed.",
		Neutral:  "The CORRUPT alarm was active: a check had found that the members' data differed.",
		MayNeed:  ReplaceDiffering,
	},
	{
		ID: "corruption-alarm-cleared", Label: "CORRUPT alarm cleared", Rank: Symptom, Topic: corruption, Info: true, EndsTopic: true,
		Messages: []Message{{"3.3-3.5", "alarm disarmed"}},
		With:     []string{"CORRUPT"},
		Says:     "Someone cleared the CORRUPT alarm.",
		Remedy:   []Step{{Text: "Check that the members' data is the same. Clearing the alarm doesn't repair anything. Run `etcdctl endpoint hashkv --cluster` at a fixed revision (`--rev`), and compare the hashes.", Docs: "op-guide/data_corruption/"}},
	},
	{
		ID: DatabaseFull, Label: "database full", Rank: Blocking, Topic: quota,
		Messages: slices.Concat(alarms, []Message{
			{"3.0-3.7", "etcdserver: no space"}, {"3.0-3.7", "mvcc: database space exceeded"}, {"3.0-3.7", "message exceeded backend quota"},
			{"3.2-3.7", "health error"},
		}),
		With:    []string{"NOSPACE", "etcdserver: no space", "database space exceeded", "exceeded backend quota"},
		Says:    "The database reached its quota, so etcd rejected writes.",
		Neutral: "The database reached its quota, so writes were rejected.",
		MayNeed: MakeRoom,
	},
	{
		ID: "space-alarm-cleared", Label: "NOSPACE alarm cleared", Rank: Symptom, Topic: quota, Info: true, EndsTopic: true,
		Messages: []Message{{"3.0-3.5", "alarm disarmed"}},
		With:     []string{"NOSPACE"},
		Says:     "Someone cleared the NOSPACE alarm.",
		Remedy:   []Step{KeepQuota},
	},
	{
		ID: "alarm", Label: "alarm", Rank: Symptom,
		Messages: alarms,
		Says:     "An etcd alarm was active.",
		Neutral:  "An alarm was active.",
		Remedy:   []Step{{Text: "Find out which alarm is active. Run `etcdctl alarm list`. NOSPACE means that the database reached its quota, and CORRUPT means that the members' data differs.", Docs: "op-guide/maintenance/#space-quota"}},
	},
}
