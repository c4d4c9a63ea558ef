// Package apptest sets up the parts that every other part of the page builds on, so that each part can be tested without
// app.Model.
//
//	page := apptest.New(t)
//	line := timeline.New(page.Session, page.Dialogs)
//	err := page.Do(t, line.Actions(), action.StoryNext, "")
package apptest
