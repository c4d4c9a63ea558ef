// Package settings saves the user's choices in the browser's storage and applies them at the next visit: the
// appearance, the speed, whether Next steps by stops or by events, and the progress in the course. They are not part of
// a run.
package settings
