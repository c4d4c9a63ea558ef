// Package transaction defines two special errors for app.Model.Atomically, which runs an update as a transaction. Panic
// wraps a recovered panic, and NoRollback marks an error that must not undo the update.
//
// Any error without that mark rolls the whole update back, by restoring a shallow copy of the model. Code that changes
// the model must therefore replace maps and pointers, and never write through them. The exceptions are caches, the
// history (see session.Model.Try) and the mode (see session.Mode.Savepoint).
//
//	return transaction.NoRollback(fmt.Errorf("stopped after %d events", n))
package transaction
