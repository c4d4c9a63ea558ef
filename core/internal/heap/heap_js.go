package heap

import "runtime/debug"

// A browser can't set GOMEMLIMIT, and never gets memory back from the program. Without a limit, the garbage from drawing
// a large run would double the memory between the checks of a Guard.
func init() { debug.SetMemoryLimit(defaultBytesMax) }
