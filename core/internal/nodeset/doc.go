// Package nodeset has a set of nodes that fits in one word, so it can be copied, compared and used as a map key. The
// operators |, & and &^ give the union, the intersection and the difference of two sets.
//
// A Set has no String method, because each package names nodes in its own way. Package membership counts majorities.
//
//	reached := nodeset.Of(1, 2, 3).Without(2)
//	fmt.Println(reached.Len(), reached.IDs()) // 2 [S1 S3]
package nodeset
