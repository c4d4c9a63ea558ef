package heap

// A browser never gets memory back from the program, and drawing a large run makes much garbage.
func init() { LimitProcess() }
