// Package licences collects the licences and notices of Go and of all modules that programs are built from. It asks the go
// command for the programs' packages, so a new dependency can't be forgotten. It doesn't judge what a licence allows.
//
// Read licences.go.
//
//	text, err := licences.Collect(ctx, root, licences.Program{Package: "./wasm", Env: []string{"GOOS=js", "GOARCH=wasm"}})
package licences
