// Package verdict decides whether a test passes. The command's play and find, package clustertest, package find's
// Never and NeverAgain, and the web app all ask it, so that they agree.
//
// A check holds, is violated, or couldn't be made. Only the first is a pass, so a verdict is an error that is nil only
// then. A check that the user didn't ask for, such as linearizability without a model, doesn't count.
//
//	s := verdict.NewScript(runner, file, nil)
//	failures := s.Failures(runner.Run().Differences)
//
// The package finds no violations itself; see package check. Read script.go, then search.go, lesson.go and
// challenge.go.
package verdict
