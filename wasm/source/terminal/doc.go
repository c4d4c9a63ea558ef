// Package terminal prints the calls that events made in etcd/raft as text, for glassraft play -source.
//
// The glassraft command is built with the unmodified library, so it can't record calls. It builds wasm/source natively,
// and passes it a [Request] as JSON. That program calls [Print]. Read print.go, then tree.go.
//
//	err := terminal.Print(os.Stdout, request)
package terminal
