// Package autosave saves the session's run in the browser's storage while it grows. Each run has an ID, which is part of its
// key in the storage. A tab that works on a run holds a lock with the same name as the key, which tells other tabs that the run is
// open. Browsers have no locks on plain HTTP, so each save also checks that no other tab has changed the run, and otherwise writes a copy.
//
// It decides what to save and when, and which old runs to delete. Writing and locking are requests to the browser. It never
// opens a run (package navigation does).
//
// Read autosave.go (the run on the page), then resume.go (its lock and its copies), storage.go (the format of a saved run),
// list.go (the other runs) and eviction.go (which of them are deleted).
//
//	a.Start(entries)      // the runs in the storage
//	a.StartRun()          // a new run
//	a.MarkUntouched()     // or Resume for a saved one
//	if _, dirty := a.DueIn(); dirty {
//		a.Save() // the browser's answers go to OnStored and OnListed
//	}
//	a.EndRun() // before the next StartRun
//
// # What is saved, and when
//
// A run that grows is written every two seconds, or less often if writing takes long, and at once when the page is hidden or
// closed. So a tab that crashes loses only the last events. A duplicated tab continues with a copy of the run.
//
// In a challenge, the saved run also has the key attempt: the challenge's script, the moves, how many of them are not undone, the
// number of hints and the player's name. The page plays these moves again when it opens the run. For a challenge of the course,
// it goes by the name and takes the course's current script. It keeps one run for each challenge. A result, and a challenge of
// the course without a move or a hint, are kept only while they are open.
package autosave
