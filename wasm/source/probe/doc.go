// Package probe records which lines of etcd/raft (the library) run, and with which values.
//
// During a build, tools/traced generates the traced copy: the library with calls to this package's hooks inserted. Each
// instrumented piece of source, such as a function, a statement or an operand, is a [Site]. The hooks report sites by
// ID, and a recording is a list of these reports, called steps. The traced copy also embeds the [Table] that describes
// the sites. In a program with the unmodified library, [Library] returns nil and nothing is recorded.
//
// The recorder's state is global, so only one goroutine may use the traced copy.
//
// Read table.go, then record.go. hooks.go has the functions that the traced copy calls, and value.go turns values into text.
package probe
