// Package autosave saves the session's run in the browser's storage while it grows. Each run has an ID, which is part of its
// key in the storage. A tab that works on a run holds a lock with the same name as the key, so that two tabs never write the
// same run.
//
// It decides what to save and when, and which old runs to delete. Writing and locking are requests to the browser. It never
// opens a run (package navigation does).
//
// Read autosave.go (the run on the page), then resume.go (its lock, if it was saved before), storage.go (the format of a saved run)
// and list.go (the other runs).
//
//	a.Start(entries)      // the runs in the storage
//	a.StartRun()          // a new run
//	a.MarkUntouched()     // or Resume for a saved one
//	if _, dirty := a.DueIn(); dirty {
//		a.Save() // the browser's answers go to OnStored and OnListed
//	}
//	a.EndRun() // before the next StartRun
package autosave
