// Package gocommand runs the go command so that cancelling it leaves nothing behind: no compiler that is still running, and no
// temporary folder. It doesn't know what the command builds.
//
// Read output.go.
//
//	out, err := gocommand.Output(ctx, ".", []string{"GOOS=js", "GOARCH=wasm"}, "build", "./wasm")
package gocommand
