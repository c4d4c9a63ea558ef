package cause

import "slices"

// alarms are the messages about an alarm. They name it in the message or in a field.
var alarms = []Message{
	{"3.4-3.5", "alarm raised"},
	{"3.3-3.4", "alarm <*> raised by peer"},
	{"3.5-3.7", "due to an alarm"},
}

// These steps belong to several remedies.
var (
	backUp              = Step{Text: "Make a backup first. The next steps can destroy data, so save a snapshot of a member that works (`etcdctl snapshot save SNAPSHOT`), and copy each data folder before you change it.", Docs: "op-guide/maintenance/#snapshot-backup", General: "Make a backup first. A repair can destroy data, so copy each data folder before you change it."}
	findDifferingMember = Step{Text: "Find the member whose data differs. Compare `etcdctl endpoint hashkv --cluster` at one revision (`--rev`).", Docs: "op-guide/data_corruption/"}
	disarmAfterRepair   = Step{Text: "Clear the alarm after the repair. Run `etcdctl alarm disarm`.", Docs: "op-guide/data_corruption/#restoring-a-corrupted-member"}
	backUpHistory       = Step{Text: "Make a backup first. Compaction destroys the old versions of all keys, so save a snapshot (`etcdctl snapshot save SNAPSHOT`).", Docs: "op-guide/maintenance/#snapshot-backup", General: "Make a backup first. Making room in the database can destroy data."}
	CheckAlarm          = Step{Text: "Check whether an alarm is still on. Run `etcdctl alarm list`. If it lists one, follow etcd's documentation, and make a backup first.", Docs: "op-guide/maintenance/"}
	freeQuota           = Step{Text: "Compact, defragment, and clear the alarm. Run `etcdctl compact REVISION` with the revision from `etcdctl endpoint status -w json`, then `etcdctl defrag --endpoints URL` with the client URL of each member in turn, then `etcdctl alarm disarm`.", Docs: "op-guide/maintenance/#space-quota", Destroys: true, General: "Follow the program's own procedure for a full database. Writes fail until there is room and the alarm is cleared."}
	keepQuota           = Step{Text: "Keep the database from filling up again. Set `--auto-compaction-retention`, unless Kubernetes compacts for you. If the current keys fill it, raise `--quota-backend-bytes`.", Docs: "op-guide/maintenance/#auto-compaction"}
)

// addMember continues a sentence about a member that has no data.
const addMember = "run `etcdctl member add NAME --peer-urls URL` on a member that works, and start it with " +
	"the settings that this prints, among them `--initial-cluster-state=existing`."

// These are the two ways to repair lost data. Package etcdtest runs their commands with real etcd.
var (
	ReplaceMember = Step{
		Text: "Replace the member, if the others have a majority. Check that with `etcdctl endpoint health --cluster`. " +
			"Stop the member, and remove it with `etcdctl member remove ID`. Then empty its data folder, " + addMember,
		Docs:     "op-guide/runtime-configuration/#replace-a-failed-machine",
		Destroys: true,
		General: "Follow the program's own procedure for replacing a member. Start no member with an emptied or older " +
			"data folder under its old identity. If no majority can run, use the procedure for disaster recovery.",
	}
	RestoreCluster = Step{
		Text: "Restore the cluster only if a majority, or the only member, cannot be brought back. " +
			"All writes since the snapshot are lost. Stop all members, and move their data folders to a safe place. " +
			"On each, as etcd's user, run `etcdutl snapshot restore SNAPSHOT --data-dir FOLDER --name NAME " +
			"--initial-advertise-peer-urls URL --initial-cluster MEMBERS --initial-cluster-token TOKEN " +
			"--bump-revision 1000000000 --mark-compacted` with its own data folder, name and peer URL. " +
			"Give all of them the same snapshot, the same new token, and the same list of all members " +
			"(`NAME=URL,NAME=URL,...`), or they will not form one cluster. Then start them all. " +
			"Before 3.5, use `ETCDCTL_API=3 etcdctl` instead of `etcdutl`. Kubernetes and other clients that watch need " +
			"the last two flags; if a release before 3.5.10 lacks them, leave them out and restart those clients. " +
			"If an intact `member/snap/db` is newer than your latest snapshot, copy it to every member, " +
			"use it as the snapshot, and add `--skip-hash-check`.",
		Docs:     "op-guide/recovery/#restoring-a-cluster",
		Destroys: true,
	}
)

// dataRows are about the files of a member.
var dataRows = []Row{
	{
		ID: "wal-damaged", Label: "damaged WAL", Rank: Fatal, Topic: files,
		Messages: []Message{
			{"3.0-3.7", "walpb: crc mismatch"}, {"3.0-3.5", "wal: crc mismatch"}, {"3.2-3.7", "max entry size limit exceeded"},
			{"3.2-3.7", "wal: slice bounds out of range"}, {"3.0-3.7", "wal: conflicting metadata found"}, {"3.0-3.7", "unexpected block type"},
			{"3.0-3.6", "proto: Record: illegal tag"}, {"3.4-3.7", "failed to read WAL, cannot be repaired"}, {"3.4-3.7", "failed to repair WAL"},
			{"3.0-3.4", "read wal error (<*>) and cannot be repaired"}, {"3.0-3.4", "WAL error (<*>) cannot be repaired"}, {"2.0", "read wal error: "},
		},
		Unless: []string{"wal: snapshot", "wal: file not found"},
		Says:   "{member} could not start because of a damaged write-ahead log.",
		Remedy: []Step{backUp, ReplaceMember, RestoreCluster},
	},
	{
		ID: "wal-missing", Label: "incomplete WAL", Rank: Fatal, Topic: files,
		Messages: []Message{
			{"3.0-3.7", "wal: file not found"}, {"3.0-3.7", "wal: snapshot not found"}, {"3.0-3.7", "wal: snapshot mismatch"},
			{"3.6-3.7", "wal: file sequence numbers"},
		},
		Says:   "{member} could not start, because the write-ahead log was incomplete or did not fit the snapshot.",
		Remedy: []Step{backUp, ReplaceMember, RestoreCluster},
	},
	{
		ID: "database-missing", Label: "missing database", Rank: Fatal, Topic: files,
		Messages: []Message{
			{"3.4-3.7", "failed to recover v3 backend from snapshot"}, {"3.4-3.7", "failed to find [SNAPSHOT-INDEX].snap.db"},
			{"3.4-3.7", "failed to find database snapshot file"}, {"3.1-3.4", "recovering backend from snapshot error"},
			{"3.0-3.7", "database file (<*>) of the backend is missing"}, {"3.0-3.7", "database file (<*>) does not match with snapshot"},
		},
		Says:   "{member} could not start, because the database file was missing or older than the last snapshot.",
		Remedy: []Step{backUp, ReplaceMember, RestoreCluster},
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
		Says:   "{member} found a damaged database file.",
		Remedy: []Step{backUp, ReplaceMember, RestoreCluster},
	},
	{
		ID: "database-unreadable", Label: "damaged database", Rank: Fatal, Topic: files,
		Messages: []Message{
			{"3.4-3.7", "failed to open database"}, {"3.0-3.4", "cannot open database at"}, {"3.6-3.7", "both meta pages are invalid"},
			{"3.6-3.7", "failed to map db file"}, {"3.6-3.7", "Opening bbolt db (<*>) failed"},
		},
		With:   []string{"invalid database", "checksum error", "version mismatch", "file size too small"},
		Says:   "{member} could not start because of a damaged database file.",
		Remedy: []Step{backUp, ReplaceMember, RestoreCluster},
	},
	{
		ID: "database-not-opened", Label: "cannot open database", Rank: Fatal, Topic: files,
		Messages: []Message{{"3.4-3.7", "failed to open database"}, {"3.0-3.4", "cannot open database at"}},
		Says:     "{member} could not open the database file.",
		Remedy:   []Step{{Text: "Read the error in the line before the panic, or at its end. It says whether `member/snap/db` is damaged, or whether permissions, space or memory are lacking.", Docs: "learning/persistent-storage-files/", General: "Read the error in the line before the panic, or at its end."}},
	},
	{
		ID: "data-undecodable", Label: "unreadable data", Rank: Fatal, Topic: files,
		Messages: []Message{{"3.0-3.7", "unmarshal should never fail"}},
		Says:     "{member} crashed on data that it could not decode, probably because that was damaged or from an incompatible release.",
		Guess:    true,
		Remedy: []Step{
			backUp,
			{Text: "Go back to the previous release, if this began with an upgrade. Then upgrade by one minor release at a time.", Docs: "upgrades/upgrading-etcd/"},
			ReplaceMember,
			RestoreCluster,
		},
	},
	{
		ID: "memory-fault", Label: "memory fault", Rank: Fatal, Topic: files,
		Messages: []Message{{"", "unexpected fault address"}},
		Says:     "{member} crashed on a memory fault, which usually means a damaged or shortened database file.",
		Remedy:   []Step{backUp, ReplaceMember, RestoreCluster},
	},
	{
		ID: "wal-empty", Label: "no member id", Rank: Fatal, Topic: files,
		Messages: []Message{{"3.0-3.7", "cannot use none as id"}},
		Says:     "{member} found no member id at the start, probably because the write-ahead log was empty.",
		Guess:    true,
		Remedy:   []Step{backUp, ReplaceMember, RestoreCluster},
	},
	{
		ID: "raft-log-lost", Label: "lost log entries", Rank: Fatal, Topic: files,
		Messages: []Message{{"3.0-3.7", "tocommit(<*>) is out of range [lastIndex("}},
		Says:     "{member} crashed after losing log entries that the leader counted on, probably because the data folder was wiped or rolled back.",
		Guess:    true,
		Remedy:   []Step{backUp, ReplaceMember, RestoreCluster},
	},
	{
		ID: "raft-state-inconsistent", Label: "inconsistent data", Rank: Fatal, Topic: files,
		Messages: []Message{
			{"3.0-3.7", "state.commit <*> is out of range"}, {"3.0-3.7", "applied(<*>) is out of range"}, {"3.0-3.7", "missing log entry [last"},
			{"3.0-3.7", "conflict with committed entry"}, {"3.4-3.7", "unexpected committed entry index"},
			{"3.4-3.6", "failed to recover from snapshot"},
		},
		Says:   "{member} crashed, because the saved log and the rest of the data did not fit together.",
		Remedy: []Step{backUp, ReplaceMember, RestoreCluster},
	},
	{
		ID: "snapshot-damaged", Label: "damaged snapshot", Rank: Degraded, Topic: files,
		Messages: []Message{
			{"3.4-3.7", "snap file is corrupt"}, {"3.4-3.7", "failed to read empty snapshot file"}, {"3.0-3.7", "snap: crc mismatch"},
			{"3.0-3.7", "snap: empty snapshot"}, {"3.0-3.4", "corrupted snapshot file"},
		},
		Says:   "{member} found a damaged snapshot file.",
		Remedy: []Step{{Text: "Check that {member} started anyway. etcd sets the file aside and tries an older one. Look for disk errors (`dmesg`), and for a power failure before the start.", Docs: "op-guide/data_corruption/", General: "Check that {member} started anyway. Look for disk errors (`dmesg`), and for a power failure before the start."}},
	},
	{
		ID: "wal-repaired", Label: "WAL repaired", Rank: Symptom, Info: true,
		Messages: []Message{{"3.0-3.7", "repaired WAL"}},
		Says:     "{member} repaired the write-ahead log at the start, by cutting off an incomplete last record.",
		Remedy:   []Step{{Text: "Check how the previous run ended. A crash, a power failure or a full disk can interrupt a write. The repair itself needs nothing more.", Docs: "learning/persistent-storage-files/", General: AsItIs}},
	},
	{
		ID: "hashes-not-compared", Label: "data not compared", Rank: Symptom,
		Messages: []Message{{"3.4-3.7", "failed hash kv request"}},
		With:     []string{"future revision"},
		Says:     "{member} could not compare its data with a peer that had not reached its revision, so the check for corruption proved nothing.",
		Remedy:   []Step{{Text: "Compare the members when no client writes. `etcdctl endpoint status --cluster -w json` must then show the same revision for all. If it does not, their data differs.", Docs: "op-guide/data_corruption/"}},
	},
	{
		ID: "storage-version-unknown", Label: "storage version unknown", Rank: Symptom,
		Messages: []Message{{"3.6-3.7", "cannot detect storage schema version"}, {"3.6-3.7", "Failed to detect schema version"}},
		With:     []string{"missing confstate"},
		Says:     "{member} could not tell the version of its storage, because the database lacked a field that newer releases write.",
		Remedy:   []Step{{Text: "Save a snapshot, and move to the latest patch release. Leave the data folder as it is. `etcdctl endpoint status` then shows whether the member knows its storage version.", Docs: "upgrades/upgrade_3_6/"}},
	},
	{
		ID: "data-differs", Label: "members' data differs", Rank: Blocking, Topic: corruption,
		Messages: []Message{
			{"3.3-3.7", "etcdserver: corrupt cluster"}, {"3.3-3.7", "found data inconsistency with peers"},
			{"3.4-3.7", "found different hash values from remote peer"}, {"3.4-3.7", "found hash mismatch"},
			{"3.5", "failed compaction hash check"}, {"3.4-3.7", "same compact revision then hashes must match"},
			{"3.3-3.4", "mismatched hashes <*> for revision"},
		},
		Says:   "A check found that the members' data differed.",
		Remedy: []Step{backUp, findDifferingMember, ReplaceMember, RestoreCluster, disarmAfterRepair},
	},
	{
		ID: "corruption-alarm", Label: "CORRUPT alarm", Rank: Blocking, Topic: corruption,
		Messages: slices.Concat(alarms, []Message{{"3.4-3.7", "Health check error"}}),
		With:     []string{"CORRUPT"},
		Says:     "The alarm CORRUPT was on: etcd had found that the members' data differed.",
		Neutral:  "The alarm CORRUPT was on: a check had found that the members' data differed.",
		Remedy:   []Step{backUp, findDifferingMember, ReplaceMember, RestoreCluster, disarmAfterRepair},
	},
	{
		ID: "corruption-alarm-cleared", Label: "CORRUPT alarm cleared", Rank: Symptom, Topic: corruption, Info: true, Ends: true,
		Messages: []Message{{"3.3-3.5", "alarm disarmed"}},
		With:     []string{"CORRUPT"},
		Says:     "Somebody cleared the alarm CORRUPT.",
		Remedy:   []Step{{Text: "Check that the members' data is the same. Clearing the alarm repairs nothing. Compare `etcdctl endpoint hashkv --cluster` at one revision (`--rev`).", Docs: "op-guide/data_corruption/"}},
	},
	{
		ID: DatabaseFull, Label: "database full", Rank: Blocking, Topic: quota,
		Messages: slices.Concat(alarms, []Message{
			{"3.0-3.7", "etcdserver: no space"}, {"3.0-3.7", "mvcc: database space exceeded"}, {"3.0-3.7", "message exceeded backend quota"},
		}),
		With:    []string{"NOSPACE", "etcdserver: no space", "database space exceeded", "exceeded backend quota"},
		Says:    "The database reached its quota, so etcd refused writes.",
		Neutral: "The database reached its quota, so writes were refused.",
		Remedy:  []Step{backUpHistory, freeQuota, keepQuota},
	},
	{
		ID: "space-alarm-cleared", Label: "NOSPACE alarm cleared", Rank: Symptom, Topic: quota, Info: true, Ends: true,
		Messages: []Message{{"3.0-3.5", "alarm disarmed"}},
		With:     []string{"NOSPACE"},
		Says:     "Somebody cleared the alarm NOSPACE.",
		Remedy:   []Step{keepQuota},
	},
	{
		ID: "alarm", Label: "alarm", Rank: Symptom,
		Messages: alarms,
		Says:     "One of the alarms of etcd was on.",
		Neutral:  "An alarm was on.",
		Remedy:   []Step{{Text: "Find out which alarm is on. Run `etcdctl alarm list`: NOSPACE means that the database reached its quota, and CORRUPT that the data of the members differs.", Docs: "op-guide/maintenance/#space-quota"}},
	},
}
