// Command api checks that the module's Go packages still export what earlier releases exported: every name in memstore,
// fsm, core and core/... must still be there, with the same type.
//
//	go run ./tools/internal/api                   # lists incompatible changes since each release; exit status 1 if there are any
//	go run ./tools/internal/api -record 123a927   # records the current exports as a release, named by its commit
//
// It doesn't check what functions do: the packages' own tests do that.
//
// The folder releases holds the export data of each release, which golang.org/x/exp/apidiff compares with the current
// packages. Read main.go, then compare.go.
package main
