package fact

import (
	"slices"
	"strings"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/record"
)

// MatchTrace sets f.Sign to the cause DatabasePanic if a panic's stack trace suggests a damaged database, and clears it
// otherwise. calls lists the innermost call first. Use it only if the panic's message shows no known cause.
func (f *Fact) MatchTrace(calls []string) {
	row := slices.IndexFunc(cause.Rows, func(r cause.Row) bool { return r.ID == cause.DatabasePanic })
	f.Sign, f.Quote = 0, ""
	if beginsInDatabase(calls) && !containsOutsideEchoes([]byte(f.Text), cause.Rows[row].Unless) {
		f.Sign, f.Quote = uint16(row+1), f.Text
	}
}

// beginsInDatabase reports whether a panic arose in bbolt, or while etcd's mvcc store was being restored. It returns
// false if bbolt was called by another program.
func beginsInDatabase(calls []string) (inBolt bool) {
	inStore := false
	for _, call := range calls {
		has := func(parts ...string) bool { return record.ContainsAny([]byte(call), parts...) }
		switch {
		case IsStdlibCall(call) || has("go.uber.org/zap", "/capnslog."): // Go and the loggers only pass the panic on.
		case !inBolt && has("bolt.(*Tx).Bucket"):
			// Tx.Bucket reads no page, so a panic there means a nil transaction, which can happen while etcd stops.
			return false
		case has("/bolt.", "/bbolt.", "/bbolt/internal/"):
			inBolt = !inStore
		case inBolt || has("/mvcc.restore", "/mvcc.(*store).restore"):
			return has("/etcd/")
		case has("/mvcc."):
			inStore = true
		default:
			return false
		}
	}
	return inBolt
}

// IsStdlibCall reports whether a call in a stack trace is in Go's standard library. It knows only the packages that
// occur in traces involving bbolt.
func IsStdlibCall(call string) bool {
	root, _, hasPath := strings.Cut(call, "/")
	if hasPath {
		return slices.Contains(strings.Fields("container encoding hash internal io log math os runtime sync"), root)
	}
	return !strings.HasPrefix(call, "main.")
}
