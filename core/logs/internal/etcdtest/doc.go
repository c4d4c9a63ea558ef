// Package etcdtest checks package logs against real etcd. It is only for tests: it builds etcd and fetches its source with the go
// command, in modules of their own below .build, so that etcd stays out of go.mod.
//
// Its tests bring about faults in clusters on 127.0.0.1 and check the reports. They need Linux and have a build tag of their own:
//
//	make test-etcd
//
// The same target runs source_test.go in package fact, which looks for the known messages in etcd's source.
//
// Read reports_test.go (what each report must say), then faults_test.go, refusals_test.go and recoveries_test.go (how each fault comes
// about). operator_test.go then follows the report's advice, and fixes_test.go has the steps that
// only a person can do, such as correcting a flag. manual_test.go runs the commands of docs/recovery.md. random_test.go combines
// the faults of random_faults_test.go, and follows the reports until they stop changing:
//
//	go test -tags etcd -parallel 12 ./core/logs/internal/etcdtest -run RandomFaults -seed 1000 -seeds 60 -v | grep ENDS
//
// After a single fault, there must be one healthy cluster with every acknowledged write, unless the report warned of the loss. After
// random faults, the cluster must be healthy again if a majority kept its data and its history; any other run may end at the manual,
// with every folder copied. If the reports get only the last start of the members that are up, the cluster need not work again, but
// each key that survived the faults must be in it or in a data folder.
//
// # Faults
//
// The faults are real, with these exceptions:
//
//   - For a slow disk, SIGSTOP freezes a member inside fdatasync; etcd measures the same, but the whole process stands still.
//   - For a failing liveness probe, the test sends the SIGTERMs.
//   - DNS faults and clock drift are only written samples in core/logs/testdata/causes, which make test checks.
//
// After a repair, the report about the logs up to then may advise checks and prevention, but no further repair. A healthy cluster
// goes through a rolling restart, a compaction and a defragmentation, and its report must name no cause.
//
// To add a fault, write a function in faults_test.go, refusals_test.go (a start that fails) or recoveries_test.go, and a row in
// reports_test.go. The logs stay in .build/etcd/logs, or in the folder that LOGS names, as RELEASE/FAULT/MEMBER.log. Those from
// after the repair are in the subfolder "repaired". -replay checks them again without servers:
//
//	go test -tags etcd ./core/logs/internal/etcdtest -run Faults/3.7/wal-damaged -replay
//
// The search for known messages covers the string literals of etcd, raft and bbolt, in each release that a message is listed for,
// except 2.2 and 3.0, which the module proxy lacks. release.go pins a late patch release of each, and two of 3.4. To support a
// new release, add it there, and to the ranges in the table of causes.
package etcdtest
