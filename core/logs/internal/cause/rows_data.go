package cause

var replaceMember = []Step{
	{"Make a backup first. The next step deletes data, so save a snapshot of a healthy member (etcdctl snapshot save), and copy the data folder of {member}.", "op-guide/maintenance/#snapshot-backup"},
	{"Replace the member, if the others have a majority. Remove it (etcdctl member remove), empty its data folder, add it again (etcdctl member add), and start it with --initial-cluster-state=existing.", "op-guide/runtime-configuration/#replace-a-failed-machine"},
}

// dataRows are about the files of a member.
var dataRows = []Row{
	{
		ID: "wal-damaged", Rank: Fatal,
		Messages: []Message{{"3.0-3.7", "walpb: crc mismatch"}, {"3.5-3.7", "wal: max entry size limit exceeded"}},
		Says:     "{member} could not start, because its write-ahead log was damaged.",
		Remedy:   replaceMember,
	},
	{
		ID: "database-full", Rank: Blocking,
		Messages: []Message{{"3.0-3.7", "etcdserver: no space"}, {"3.0-3.7", "database space exceeded"}, {"3.0-3.7", "NOSPACE"}},
		Says:     "The database reached its quota, so etcd refused writes.",
		Remedy:   []Step{{"Compact and defragment the database. Then clear the alarm with etcdctl alarm disarm.", "op-guide/maintenance/#space-quota"}},
	},
}
