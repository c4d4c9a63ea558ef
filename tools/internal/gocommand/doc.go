// Package gocommand runs the go command so that cancelling it leaves nothing behind: no compiler that is still running, and no
// temporary folder. It doesn't know what the command builds.
//
// The go command gets a process group of its own, which Ctrl-C doesn't reach. So a program must cancel the context on a signal.
//
// Read output.go.
//
//	out, err := gocommand.Output(ctx, ".", []string{"GOOS=js", "GOARCH=wasm"}, "build", "./wasm")
package gocommand
