// Package advice says what to do about a cluster's problems. An on-call engineer will follow the advice, so in case of
// doubt it says too little rather than too much.
//
//	for _, step := range advice.For(voice) {
//		fmt.Println(step.Text)
//	}
//
// Read advice.go first, which puts the steps in order. gate.go alone decides whether a step that can destroy data is
// allowed, and lost.go finds the lost servers for it. repairs.go has the repairs for plain etcd, and distributions.go
// has those for k3s and similar products. recovery.go covers the cases in which no repair is safe. The other files
// have the harmless steps. Package etcdtest tests the repairs against real etcd.
//
// # Terms
//
// core/logs/doc.go defines finding, gap, campaign, split and the other shared terms. In addition:
//
//   - The reader is the person who follows the advice.
//   - A remedy is a list of harmless steps for one finding. A repair is a procedure that can destroy data.
//   - The gate is the function decide. It returns the plan, which says which repair is allowed, if any.
//   - A server is an etcd instance with its data directory. Unlike a member, it may have no known ID.
//   - A lost server can't rejoin the cluster with its current data. The remaining members are called intact,
//     although the logs cannot prove that their data is.
//   - Recovery is the manual procedure in docs/recovery.md, in which the reader chooses whose data to keep.
//   - A forced cluster results from starting a member with --force-new-cluster, which drops all other members.
//   - A distribution is a product that sets up etcd, such as k3s. Most of them also manage it (see isManaged).
//   - Other programs are programs other than etcd that use etcd/raft, such as CockroachDB.
package advice
