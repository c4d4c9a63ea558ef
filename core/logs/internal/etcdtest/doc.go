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
// only a person can do, such as correcting a flag.
package etcdtest
