// Package advice says what to do about a cluster's troubles. Somebody on call will do as it says, so it would rather say too little.
//
// Read advice.go first, which puts the steps in order. gate.go alone decides whether a step that can destroy data may be given.
// lost.go finds the servers whose data is of no use. repairs.go has the steps for plain etcd, and
// distributions.go for k3s and the like. Where no repair is safe, recovery.go first gets the intact members a leader, or else chooses nothing and
// points to docs/recovery.md.
// The other files have the harmless steps. Package etcdtest carries out the repairs with real etcd.
//
//	for _, step := range advice.For(voice) {
//		fmt.Println(step.Text)
//	}
package advice
