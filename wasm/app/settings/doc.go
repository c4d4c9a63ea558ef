// Package settings stores the user's settings and their progress in the course, and restores them at the next visit.
//
// The browser's storage owns the progress, and a tab only holds a copy. app.Model.Update calls Read before it handles a
// message, and Save afterwards. Save writes at once, and only what the user has changed in this tab. Other settings, such
// as the theme, are read only at the start, so that two open tabs can differ.
package settings
