package cause

import "slices"

// startFailures are what etcd logs for almost any failure at startup. The accompanying error gives the reason.
var startFailures = []Message{
	{"3.4-3.7", "discovery failed"},
	{"3.4-3.5", "failed to start etcd"},
	{"3.0-3.7", "bootstrap failed"},
	{"3.4-3.7", "creating peer listener failed"},
}

// fileFailures are messages about files that etcd could not read or write. The accompanying error gives the reason.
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
	checkMemory       = Step{Text: "Give etcd more memory. Check the memory limit of its container or service, and see what else is running on the host. etcd's memory use grows with the size of the database, the number of watches, and large range requests.", Docs: "op-guide/hardware/#memory", General: "Give the process more memory. Check the memory limit of its container or service, and see what else is running on the host."}
	raiseFileLimit    = Step{Text: "Raise the limit on open files. Use `LimitNOFILE` under systemd, or `ulimit -n` otherwise. If `process_open_fds` keeps growing, look for a client that leaks connections.", Docs: "metrics/#prometheus-supplied-metrics", General: "Raise the limit on open files. Use `LimitNOFILE` under systemd, or `ulimit -n` otherwise."}
	findSecondProcess = Step{Text: "Look for a second etcd process that is using the same data directory. To find it, run `fuser` or `lsof` on `member/snap/db`.", Docs: "op-guide/configuration/#member", General: "Look for a second process that is using the same data directory."}
)

// hostRows are about errors from the operating system, such as a full disk. They come first in the table, because such
// an error is the real cause, whichever etcd message contains it.
var hostRows = []Row{
	{
		ID: "defragmentation-no-space", Label: "no space to defragment", Rank: Degraded,
		Messages: []Message{{"3.0-3.7", "failed to defragment"}},
		With:     []string{"no space left on device"},
		Says:     "{member} could not defragment the database because the disk had no space for a second copy.",
		Remedy:   []Step{{Text: "Free up disk space on {member}. Defragmentation writes a second copy of the data next to the original.", Docs: "op-guide/maintenance/#defragmentation", General: AsItIs}},
	},
	{
		ID: "defragmentation-timed-out", Label: "defragmentation timed out", Rank: Degraded, Info: true,
		Messages: []Message{{"", "failed to defragment etcd database"}},
		With:     []string{"deadline exceeded"},
		Says:     "The k3s or RKE2 server gave up waiting for etcd to defragment its database.",
		Neutral:  "The server gave up waiting for its data store to be defragmented.",
		Remedy:   []Step{{Text: "Upgrade k3s or RKE2. The server defragments the database whenever it comes up. Older releases give up after 10 or 30 seconds and try again, so with a large database they may never become ready.", Docs: "op-guide/maintenance/#defragmentation"}},
	},
	{
		ID: "disk-full", Label: "disk full", Rank: Fatal, Topic: files,
		Messages: slices.Concat(startFailures, fileFailures, []Message{{"", "no space left on device"}}),
		With:     []string{"no space left on device", "disk quota exceeded"},
		Says:     "The disk on {member} was full.",
		Remedy:   []Step{{Text: "Free up disk space on {member}, or enlarge the disk. Check both `df -h` and `df -i`. Don't touch the files in the data directory, because etcd needs them to start.", Docs: "op-guide/hardware/#disks", General: "Free up disk space on {member}, or enlarge the disk. Check both `df -h` and `df -i`. Don't touch the files in the data directory."}},
	},
	{
		ID: "disk-read-only", Label: "read-only disk", Rank: Fatal, Topic: files,
		Messages: slices.Concat(startFailures, fileFailures, []Message{{"", "read-only file system"}}),
		With:     []string{"read-only file system"},
		Says:     "{member} could not write because the file system was read-only.",
		Remedy:   []Step{{Text: "Check how the data directory is mounted. The volume may be configured as read-only, or the kernel may have remounted it read-only after a disk error (see `dmesg`).", Docs: "op-guide/configuration/#member", General: AsItIs}},
	},
	{
		ID: "disk-error", Label: "storage error", Rank: Fatal, Topic: files,
		Messages: slices.Concat(startFailures, fileFailures, []Message{{"", "input/output error"}}),
		With:     []string{"input/output error", "structure needs cleaning", "stale NFS file handle", "stale file handle"},
		Says:     "The disk or volume on {member} returned an error.",
		Remedy:   []Step{{Text: "Check the disk or volume on {member}. The kernel log (`dmesg`) names the device. Copy the data directory elsewhere while it can still be read.", Docs: "op-guide/hardware/#disks", General: AsItIs}},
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
		Says:     "{member} reached 80% of the file descriptor limit.",
		Remedy:   []Step{raiseFileLimit},
	},
	{
		ID: "file-limit-too-low", Label: "file limit too low", Rank: Fatal,
		Messages: []Message{
			{"3.4-3.7", "file descriptor limit of etcd process is too low"}, {"3.0-3.4", "file descriptor limit[<*>] of etcd process is too low"},
		},
		Says:   "{member} could not start because the limit on open files was too low.",
		Remedy: []Step{raiseFileLimit},
	},
	{
		ID: "port-in-use", Label: "port in use", Rank: Fatal,
		Messages: slices.Concat(startFailures, []Message{{"", "bind: address already in use"}}),
		With:     []string{"address already in use", "Only one usage of each socket address"},
		Says:     "{member} could not start because a port was already in use.",
		Remedy:   []Step{{Text: "Find the process that is using the port. Run `ss -ltnp`. It is often another etcd process, started by a package or left over from an earlier run. Stop that process, or choose other ports in `--listen-client-urls` and `--listen-peer-urls`.", Docs: "op-guide/configuration/#member", General: "Find the process that is using the port. Run `ss -ltnp`. The process is often left over from an earlier run. Stop that process, or choose another port."}},
	},
	{
		ID: "address-not-local", Label: "wrong listen address", Rank: Fatal,
		Messages: slices.Concat(startFailures, []Message{{"", "bind: cannot assign requested address"}}),
		With:     []string{"assign requested address"},
		Unless:   []string{"dial tcp"},
		Says:     "{member} could not start because the listen address did not belong to the host.",
		Remedy: []Step{
			{Text: "Listen on an address that belongs to this host. Compare `--listen-peer-urls` and `--listen-client-urls` with the output of `ip addr`. In a container or behind NAT, listen on 0.0.0.0 and advertise the external address.", Docs: "op-guide/configuration/#member", General: "Listen on an address that belongs to this host. Compare the settings with the output of `ip addr`."},
			{Text: "Update the peer URL if the host's address has changed. Run `etcdctl member update ID --peer-urls URL` against a healthy member, and check that the certificates include the new address.", Docs: "op-guide/runtime-configuration/#update-advertise-peer-urls"},
		},
	},
	{
		ID: "data-folder-mode", Label: "data directory permissions", Rank: Fatal, Topic: files,
		Messages: []Message{{"3.3-3.4", "cannot access data directory"}},
		With:     []string{"without desired file permission"},
		Says:     "{member} could not start because the permissions of the data directory were not 700.",
		Remedy:   []Step{{Text: "Run `chmod 700` on the directory named in the error. The user that runs etcd must own that directory. Later patch versions only warn about the permissions.", Docs: "op-guide/configuration/#member", General: "Run `chmod 700` on the directory named in the error."}},
	},
	{
		ID: "permission-denied", Label: "permission denied", Rank: Fatal, Topic: files,
		Messages: slices.Concat(startFailures, fileFailures, []Message{{"", "permission denied"}}),
		With:     []string{"permission denied", "operation not permitted"},
		Unless:   []string{"etcdserver: permission denied", "auth: permission denied", "dial ", "check file permission"},
		Says:     "The operating system denied {member} access to a file, a directory or a port.",
		Remedy:   []Step{{Text: "Give the user that runs etcd access to the path or port named in the error. That user must own the data directory (mode 700) and be able to read the certificates and keys. Also check SELinux and, on Kubernetes, `fsGroup`. If the error is about renaming `wal.tmp`, the file system may be unable to rename a directory that contains open files, as happens on some shared mounts. In that case, use a local disk.", Docs: "op-guide/configuration/#member", General: "Give the user that runs the program access to the path or port named in the error."}},
	},
	{
		ID: "data-folder-locked", Label: "data directory locked", Rank: Fatal,
		Messages: []Message{{"3.0-3.7", "fileutil: file already locked"}},
		Unless:   []string{"failed to lock file"},
		Says:     "{member} could not open the data directory because another process had locked it.",
		Remedy:   []Step{findSecondProcess},
	},
	{
		ID: "database-slow-to-open", Label: "database slow to open", Rank: Degraded, Info: true, EndsWithLeader: true,
		Messages: []Message{{"3.4-3.7", "db file is flocked by another process"}, {"3.1-3.4", "another etcd process is using <*> and holds the file lock"}},
		Says:     "{member} waited more than 10 s for the database file, which was locked by another process or slow to load.",
		Remedy: []Step{
			findSecondProcess,
			{Text: "If no second etcd process is running, give etcd more time to start. A large database on a slow disk takes a long time to load, and any startup probe must allow for that.", Docs: "op-guide/hardware/#disks"},
		},
	},
	{
		ID: "out-of-memory", Label: "out of memory", Rank: Fatal, Topic: files,
		Messages: []Message{
			{"", "Killed process <*> (etcd)"}, {"", "Kill process <*> (etcd)"}, {"", "task=etcd,"},
			{"", "etcd<*>.service: Failed with result 'oom-kill'"}, {"", "etcd<*>.service: A process of this unit has been killed by the OOM killer"},
			{"", "fatal error: runtime: out of memory"}, {"", "fatal error: out of memory"}, {"", "cannot allocate memory"},
		},
		Says:    "The etcd process ran out of memory.",
		Neutral: "A process ran out of memory.",
		Remedy:  []Step{checkMemory},
	},
	{
		ID: "service-not-launched", Label: "service not launched", Rank: Fatal,
		Messages: []Message{
			{"", "etcd<*>.service: <*>status=203/EXEC"}, {"", "etcd<*>.service: <*>status=200/CHDIR"}, {"", "etcd<*>.service: <*>status=217/USER"},
			{"", "etcd<*>.service: Failed to load environment files"},
		},
		Says:    "The service manager could not launch etcd because the executable, working directory, user or environment file in the unit file was unusable.",
		Neutral: "The service manager could not launch a service because the executable, working directory, user or environment file in the unit file was unusable.",
		Remedy:  []Step{{Text: "Check the unit file (`systemctl cat etcd`). The executable (`ExecStart`), the directory (`WorkingDirectory`), the user (`User`) and the environment file (`EnvironmentFile`) must exist and be accessible."}},
	},
	{
		ID: "service-failed", Label: "service failed", Rank: Symptom,
		Messages: []Message{
			{"", "etcd<*>.service: <*>code=exited, status="}, {"", "etcd<*>.service: Start request repeated too quickly"},
			{"", "etcd<*>.service: Failed with result 'exit-code'"}, {"", "etcd<*>.service<*> entered failed state"}, {"", "etcd<*>.service failed"},
			{"", "etcd<*>.service: Scheduled restart job"}, {"", "etcd<*>.service<*>off time over, scheduling restart"},
		},
		Unless:  []string{"status=0/"},
		Says:    "The etcd service failed or exited unexpectedly.",
		Neutral: "A service failed or exited unexpectedly.",
		Remedy:  []Step{{Text: "Read the last lines that etcd logged before it exited. They give the reason. To see them, run `journalctl -u etcd -n 100 --no-pager`."}},
	},
	{
		ID: "start-timed-out", Label: "startup timed out", Rank: Symptom,
		Messages: []Message{{"", "etcd<*>.service: start operation timed out"}, {"", "etcd<*>.service start operation timed out"}},
		Says:     "The service manager stopped etcd because etcd did not become ready in time.",
		Neutral:  "The service manager stopped a service that did not become ready in time.",
		Remedy:   []Step{{Text: "Start the other members at the same time. etcd becomes ready only when a majority of the members are running. Its log (`journalctl -u etcd`) shows what it was waiting for." + Caution, Docs: "op-guide/clustering/#static"}},
	},
	{
		ID: "killed", Label: "killed", Rank: Symptom,
		Messages: []Message{{"", "etcd<*>.service: <*>code=killed, status=9/KILL"}},
		Says:     "The etcd process was killed with SIGKILL.",
		Neutral:  "A service was killed with SIGKILL.",
		Remedy:   []Step{{Text: "Find out what killed etcd. Look for \"Out of memory\" in the kernel log (`dmesg`), and for a systemd timeout just before etcd was killed.", Docs: "op-guide/hardware/#memory"}},
	},
	{
		ID: "stop-signal", Label: "stop signal", Rank: Symptom, Info: true,
		Messages: []Message{{"3.4-3.7", "received signal; shutting down"}, {"3.0-3.4", "received <*> signal, shutting down"}},
		Says:     "A shutdown signal was sent to {member}.",
		Remedy:   []Step{{Text: "Find out who sent the signal, unless the stop was planned. On Kubernetes, `kubectl describe pod` shows whether a liveness probe failed or the pod's sandbox changed. Elsewhere, check the systemd journal.", Docs: "op-guide/monitoring/#health-check"}},
	},
}
