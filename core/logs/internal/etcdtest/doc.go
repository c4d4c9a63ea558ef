// Package etcdtest checks package logs against real etcd. It is only for tests. It uses the go command to fetch and
// build etcd in separate modules below .build, so that etcd stays out of go.mod.
//
// Its tests inject faults into clusters on 127.0.0.1, and check the reports that package logs writes about them. They
// need Linux and the etcd build tag:
//
//	make test-etcd
//
// The same target runs source_test.go in package fact, which looks for the known messages in etcd's source.
// failover_test.go uses the same servers to measure how close package compare comes to etcd (make bench-etcd).
//
// Read the files in this order:
//
//   - reports_test.go lists what each report must say.
//   - faults_test.go, refusals_test.go and recoveries_test.go inject the faults.
//   - operator_test.go follows a report's advice, as an operator would. fixes_test.go has the steps for which the
//     advice gives no command, such as correcting a flag.
//   - manual_test.go runs the commands of docs/recovery.md.
//   - random_test.go combines the faults of random_faults_test.go, and follows the advice until it stops changing.
//
// To see the outcome of each random run:
//
//	go test -tags etcd -parallel 12 ./core/logs/internal/etcdtest -run RandomFaults -seed 1000 -seeds 60 -v | grep ENDS
//
// # What the advice must achieve
//
//   - After a single fault, there must be one healthy cluster with every acknowledged write, unless the report warned
//     that writes would be lost.
//   - After random faults, the cluster must be healthy again if a majority kept its data and the history has not
//     diverged. Otherwise the advice may refer the operator to docs/recovery.md, with a backup of every data directory.
//   - Each random run is repeated with only the logs that kubectl would give: those of the running members since their
//     last start. The cluster then need not recover, but each key that survived the faults must still be in the cluster
//     or in a data directory.
//
// After a repair, a new report on all logs so far may advise checks and prevention, but no further repair. The tests
// also put a healthy cluster through a rolling restart, a compaction and a defragmentation, and its report must name no
// cause.
//
// # Faults
//
// The faults are real, with these exceptions:
//
//   - For a slow disk, SIGSTOP freezes a member inside fdatasync. etcd measures a slow sync, but unlike with a real slow
//     disk, the whole process is paused.
//   - For a failing liveness probe, the test sends the SIGTERMs.
//   - DNS faults and clock drift are not injected. make test checks sample logs for them in core/logs/testdata/causes.
//
// To add a fault, write a function in faults_test.go, refusals_test.go (a start that fails) or recoveries_test.go, and
// a row in reports_test.go. The logs are kept in .build/etcd/logs, or in the directory $LOGS, as
// RELEASE/FAULT/MEMBER.log. Logs from after the repair are in the subdirectory "repaired". The -replay flag checks the
// kept logs again without starting servers:
//
//	go test -tags etcd ./core/logs/internal/etcdtest -run Faults/3.7/wal-damaged -replay
//
// # Releases
//
// source_test.go in package fact searches the string literals of etcd, raft and bbolt, in each release that a message
// is listed for, except 2.2 and 3.0, which the module proxy lacks. release.go pins a late patch release of each minor
// release, and two for 3.4. To support a new release, add it there, and to the release ranges in cause.Rows.
package etcdtest
