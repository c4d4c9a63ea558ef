package core

import "slices"

// operationQueue holds the pending operations of a thread, in order. It can grow long while a disk hangs, so the clones
// of a cluster share its array: an element is never overwritten.
type operationQueue struct {
	ops       []*Operation
	responses int // the number of responses in all of ops
}

func (q *operationQueue) push(op *Operation) {
	q.ops = append(q.ops, op)
	q.responses += len(op.Responses())
}

// remove takes an operation out of the queue. Only the first one can be removed without a copy.
func (q *operationQueue) remove(i int) {
	q.responses -= len(q.ops[i].Responses())
	if i == 0 {
		q.ops = q.ops[1:]
	} else {
		q.ops = slices.Concat(q.ops[:i], q.ops[i+1:])
	}
}

// edit returns the operations in an array that no clone shares, so that the caller can replace them. The number of
// responses must stay the same.
func (q *operationQueue) edit() []*Operation {
	q.ops = slices.Clone(q.ops)
	return q.ops
}
