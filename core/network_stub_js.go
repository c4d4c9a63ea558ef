//go:build js

package core

// stubDebug does nothing in the browser. No node uses a StubNetwork there, and log/slog
// would add 200 kB to the WebAssembly binary.
func stubDebug(string, ...any) {}
