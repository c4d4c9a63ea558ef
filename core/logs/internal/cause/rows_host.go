package cause

import "slices"

// startFailures are etcd's words for almost any failure at the start. Their error says why.
var startFailures = []Message{
	{"3.4-3.7", "discovery failed"},
	{"3.4-3.5", "failed to start etcd"},
	{"3.0-3.7", "bootstrap failed"},
	{"3.4-3.7", "creating peer listener failed"},
}

// fileFailures are about files that etcd could not read or write. Their error says why.
var fileFailures = []Message{
	{"3.4-3.7", "failed to commit tx"},
	{"3.4-3.7", "failed to open database"},
	{"3.0-3.4", "cannot open database at"},
	{"3.4-3.7", "failed to save Raft hard state"},
	{"3.4-3.7", "failed to create WAL"},
	{"3.4-3.7", "failed to list data directory"},
	{"3.0-3.7", "cannot access data directory"},
	{"3.0-3.4", "error listing data dir"},
}

// These steps belong to several remedies.
var (
	checkMemory       = Step{Text: "Give etcd more memory. Check the limit of its container or service, and what else runs on the host. Its need grows with the database, the watches and large range requests.", Docs: "op-guide/hardware/#memory", General: "Give the process more memory. Check the limit of its container or service, and what else runs on the host."}
	raiseFileLimit    = Step{Text: "Raise the limit on open files. Use `LimitNOFILE` under systemd, or else `ulimit -n`. If `process_open_fds` keeps growing, look for a client that leaks connections.", Docs: "metrics/#prometheus-supplied-metrics", General: "Raise the limit on open files. Use `LimitNOFILE` under systemd, or else `ulimit -n`."}
	findSecondProcess = Step{Text: "Look for a second etcd on the same data folder. `fuser` or `lsof` on `member/snap/db` shows it.", Docs: "op-guide/configuration/#member", General: "Look for a second process on the same data folder."}
)

// hostRows are about what the operating system denies a member. They come first, because such an error is the reason for
// whatever etcd says around it.
var hostRows = []Row{
	{
		ID: "defragmentation-no-space", Label: "no space to defragment", Rank: Degraded,
		Messages: []Message{{"3.0-3.7", "failed to defragment"}},
		With:     []string{"no space left on device"},
		Says:     "{member} could not defragment the database, because the disk had no space for the copy.",
		Remedy:   []Step{{Text: "Free space on the disk of {member}. Defragmentation writes a second copy of the data beside the first.", Docs: "op-guide/maintenance/#defragmentation", General: AsItIs}},
	},
	{
		ID: "disk-full", Label: "disk full", Rank: Fatal, Topic: files,
		Messages: slices.Concat(startFailures, fileFailures, []Message{{"", "no space left on device"}}),
		With:     []string{"no space left on device", "disk quota exceeded"},
		Says:     "The disk of {member} had no space left.",
		Remedy:   []Step{{Text: "Free space on the disk of {member}, or enlarge it. Check both `df -h` and `df -i`. Leave the files in etcd's data folder alone: it needs them to start.", Docs: "op-guide/hardware/#disks", General: "Free space on the disk of {member}, or enlarge it. Check both `df -h` and `df -i`. Leave the files in the data folder alone."}},
	},
	{
		ID: "disk-read-only", Label: "read-only disk", Rank: Fatal, Topic: files,
		Messages: slices.Concat(startFailures, fileFailures, []Message{{"", "read-only file system"}}),
		With:     []string{"read-only file system"},
		Says:     "{member} could not write, because the file system was read-only.",
		Remedy:   []Step{{Text: "Check how the data folder is mounted. A volume may be declared read-only, or the kernel may have made it so after a disk error (`dmesg`).", Docs: "op-guide/configuration/#member", General: AsItIs}},
	},
	{
		ID: "disk-error", Label: "storage error", Rank: Fatal, Topic: files,
		Messages: slices.Concat(startFailures, fileFailures, []Message{{"", "input/output error"}}),
		With:     []string{"input/output error", "structure needs cleaning", "stale NFS file handle", "stale file handle"},
		Says:     "The storage of {member} returned an error.",
		Remedy:   []Step{{Text: "Check the disk or volume of {member}. The kernel's log (`dmesg`) names the device. Copy the data folder elsewhere while it can still be read.", Docs: "op-guide/hardware/#disks", General: AsItIs}},
	},
	{
		ID: "too-many-open-files", Label: "too many open files", Rank: Blocking,
		Messages: slices.Concat(startFailures, fileFailures, []Message{{"", "too many open files"}}),
		With:     []string{"too many open files"},
		Says:     "{member} ran out of file descriptors.",
		Remedy:   []Step{raiseFileLimit},
	},
	{
		ID: "few-file-descriptors", Label: "few file descriptors left", Rank: Degraded,
		Messages: []Message{{"3.4-3.7", "of file descriptors are used"}, {"3.0-3.4", "of the file descriptor limit is used"}},
		Says:     "{member} used 80% of the file descriptors that the system allowed.",
		Remedy:   []Step{raiseFileLimit},
	},
	{
		ID: "file-limit-too-low", Label: "file limit too low", Rank: Fatal,
		Messages: []Message{
			{"3.4-3.7", "file descriptor limit of etcd process is too low"}, {"3.0-3.4", "file descriptor limit[<*>] of etcd process is too low"},
		},
		Says:   "{member} could not start, because the limit on open files was too low.",
		Remedy: []Step{raiseFileLimit},
	},
	{
		ID: "port-in-use", Label: "port in use", Rank: Fatal,
		Messages: slices.Concat(startFailures, []Message{{"", "bind: address already in use"}}),
		With:     []string{"address already in use", "Only one usage of each socket address"},
		Says:     "{member} could not start, because a port was already in use.",
		Remedy:   []Step{{Text: "Find the process that has the port. `ss -ltnp` shows it; often it is another etcd, from a package or an earlier start. End that, or choose other ports in `--listen-client-urls` and `--listen-peer-urls`.", Docs: "op-guide/configuration/#member", General: "Find the process that has the port. `ss -ltnp` shows it; often it is from an earlier start. End that, or choose another port."}},
	},
	{
		ID: "address-not-local", Label: "wrong listen address", Rank: Fatal,
		Messages: slices.Concat(startFailures, []Message{{"", "bind: cannot assign requested address"}}),
		With:     []string{"assign requested address"},
		Unless:   []string{"dial tcp"},
		Says:     "{member} could not start, because the host did not have the address to listen on.",
		Remedy: []Step{
			{Text: "Listen on an address of this host. Compare `--listen-peer-urls` and `--listen-client-urls` with `ip addr`. In a container or behind NAT, listen on 0.0.0.0 and advertise the outside address.", Docs: "op-guide/configuration/#member", General: "Listen on an address of this host. Compare the settings with `ip addr`."},
			{Text: "Update the peer URL if the host's address has changed. Run `etcdctl member update ID --peer-urls URL` on a member that works, and check that the certificates name the new address.", Docs: "op-guide/runtime-configuration/#update-advertise-peer-urls"},
		},
	},
	{
		ID: "data-folder-mode", Label: "mode of the data folder", Rank: Fatal, Topic: files,
		Messages: []Message{{"3.3-3.4", "cannot access data directory"}},
		With:     []string{"without desired file permission"},
		Says:     "{member} could not start, because the data folder did not have the mode 700.",
		Remedy:   []Step{{Text: "Run `chmod 700` on the folder that the error names. etcd's user must own it. Later patch releases only warn about the mode.", Docs: "op-guide/configuration/#member", General: "Run `chmod 700` on the folder that the error names."}},
	},
	{
		ID: "permission-denied", Label: "permission denied", Rank: Fatal, Topic: files,
		Messages: slices.Concat(startFailures, fileFailures, []Message{{"", "permission denied"}}),
		With:     []string{"permission denied", "operation not permitted"},
		Unless:   []string{"etcdserver: permission denied", "auth: permission denied", "dial ", "check file permission"},
		Says:     "The system denied {member} access to a file, a folder or a port.",
		Remedy:   []Step{{Text: "Give etcd's user access to what the error names. That user must own the data folder (mode 700) and be able to read the certificates and keys. Check SELinux too and, under Kubernetes, fsGroup. If the error is about renaming `wal.tmp`, the file system may be unable to rename a folder with open files, as on some shared mounts. Then use a local disk.", Docs: "op-guide/configuration/#member", General: "Give the program's user access to what the error names."}},
	},
	{
		ID: "data-folder-locked", Label: "data folder locked", Rank: Fatal,
		Messages: []Message{{"3.0-3.7", "fileutil: file already locked"}},
		Unless:   []string{"failed to lock file"},
		Says:     "{member} could not open the data, because another process had locked it.",
		Remedy:   []Step{findSecondProcess},
	},
	{
		ID: "database-slow-to-open", Label: "database slow to open", Rank: Degraded, Info: true, Passes: true,
		Messages: []Message{{"3.4-3.7", "db file is flocked by another process"}, {"3.1-3.4", "another etcd process is using <*> and holds the file lock"}},
		Says:     "{member} waited more than 10 s for the database file, which was locked by another process or slow to load.",
		Remedy: []Step{
			findSecondProcess,
			{Text: "Give etcd more time if no second one runs. A large database on a slow disk takes long to load, so a startup probe must allow for that.", Docs: "op-guide/hardware/#disks"},
		},
	},
	{
		ID: "out-of-memory", Label: "out of memory", Rank: Fatal, Topic: files,
		Messages: []Message{
			{"", "Killed process <*> (etcd)"}, {"", "Kill process <*> (etcd)"}, {"", "task=etcd,"},
			{"", "etcd<*>.service: Failed with result 'oom-kill'"}, {"", "etcd<*>.service: A process of this unit has been killed by the OOM killer"},
			{"", "fatal error: runtime: out of memory"}, {"", "fatal error: out of memory"}, {"", "cannot allocate memory"},
		},
		Says:    "The process of etcd ran out of memory.",
		Neutral: "A process ran out of memory.",
		Remedy:  []Step{checkMemory},
	},
	{
		ID: "service-not-launched", Label: "service not launched", Rank: Fatal,
		Messages: []Message{
			{"", "etcd<*>.service: <*>status=203/EXEC"}, {"", "etcd<*>.service: <*>status=200/CHDIR"}, {"", "etcd<*>.service: <*>status=217/USER"},
			{"", "etcd<*>.service: Failed to load environment files"},
		},
		Says:    "The service manager could not launch etcd, because of something that the unit file names.",
		Neutral: "The service manager could not launch a service, because of something that the unit file names.",
		Remedy:  []Step{{Text: "Check the unit file (`systemctl cat etcd`). What ExecStart, WorkingDirectory, User and EnvironmentFile name must exist and be accessible."}},
	},
	{
		ID: "service-failed", Label: "service failed", Rank: Symptom,
		Messages: []Message{
			{"", "etcd<*>.service: <*>code=exited, status="}, {"", "etcd<*>.service: Start request repeated too quickly"},
			{"", "etcd<*>.service: Failed with result 'exit-code'"}, {"", "etcd<*>.service<*> entered failed state"}, {"", "etcd<*>.service failed"},
			{"", "etcd<*>.service: Scheduled restart job"}, {"", "etcd<*>.service<*>off time over, scheduling restart"},
		},
		Unless:  []string{"status=0/"},
		Says:    "The service of etcd failed, or ended unexpectedly.",
		Neutral: "A service failed, or ended unexpectedly.",
		Remedy:  []Step{{Text: "Read etcd's own last lines before the exit. `journalctl -u etcd -n 100 --no-pager` shows them, and they name the reason."}},
	},
	{
		ID: "start-timed-out", Label: "start timed out", Rank: Symptom,
		Messages: []Message{{"", "etcd<*>.service: start operation timed out"}, {"", "etcd<*>.service start operation timed out"}},
		Says:     "The service manager ended etcd, because it did not become ready in time.",
		Neutral:  "The service manager ended a service, because it did not become ready in time.",
		Remedy:   []Step{{Text: "Start the other members at the same time. etcd is ready only when a majority runs. Its own lines (`journalctl -u etcd`) show what it was waiting for." + Caution, Docs: "op-guide/clustering/#static"}},
	},
	{
		ID: "killed", Label: "killed", Rank: Symptom,
		Messages: []Message{{"", "etcd<*>.service: <*>code=killed, status=9/KILL"}},
		Says:     "Something killed etcd with SIGKILL.",
		Neutral:  "Something killed a service with SIGKILL.",
		Remedy:   []Step{{Text: "Find out what killed etcd. Look for \"Out of memory\" in the kernel's log (`dmesg`), and for a timeout of systemd just before this line.", Docs: "op-guide/hardware/#memory"}},
	},
	{
		ID: "stop-signal", Label: "stop signal", Rank: Symptom, Info: true,
		Messages: []Message{{"3.4-3.7", "received signal; shutting down"}, {"3.0-3.4", "received <*> signal, shutting down"}},
		Says:     "A signal told {member} to stop.",
		Remedy:   []Step{{Text: "Find out who sent the signal, unless the stop was planned. Under Kubernetes, `kubectl describe pod` shows a failed liveness probe or a changed sandbox. Otherwise see the journal of systemd.", Docs: "op-guide/monitoring/#health-check"}},
	},
}
