// Command api checks that the module's Go packages still export what earlier releases exported: every name in memstore,
// fsm, core and core/... must still be there, with the same type.
//
//	go run ./tools/internal/api                   # lists the released features that are gone or changed; exit status 1 if there are any
//	go run ./tools/internal/api -record 123a927   # records the new features as a release, named by its commit
//
// It doesn't check what functions do: the packages' own tests do that. Like Go's own records, it ignores the order of fields, their tags,
// and unexported fields and methods.
//
// The folder releases has a file for each release, with a line for each feature that the release added:
//
//	pkg glassraft/core, const CrashLost CrashKind = 0
//	pkg glassraft/core/script, type Figure struct, comparable
//	pkg glassraft/core/script, type Action interface{String() string}
//	pkg glassraft/fsm, method (Response) String() string
//
// Every line must stay true. An interface that others can implement has all its methods in one line, so it can't grow.
//
// Read main.go, then compare.go and features.go.
package main
