// Package transaction has the errors that tell app.Model.Atomically how an update ended: a panic that was caught, and an error
// that must not roll anything back.
//
// Every other error rolls the whole update back. That works because the page's parts consist of values, so restoring a copy is
// enough. Code that changes a part must therefore replace maps and pointers, and never write into them. The exceptions are
// caches, the history (see history.History.Try) and the mode (see session.Mode.Savepoint).
//
//	return transaction.NoRollback(fmt.Errorf("stopped after %d events", n))
package transaction
