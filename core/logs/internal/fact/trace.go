package fact

import (
	"slices"
	"strings"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/record"
)

// MatchTrace decides from the calls of its stack trace, innermost first, whether a panic shows a probably damaged database.
// The panic's own line must show no known cause.
func (f *Fact) MatchTrace(calls []string) {
	row := slices.IndexFunc(cause.Rows, func(r cause.Row) bool { return r.ID == cause.DatabasePanic })
	f.Sign, f.Quote = 0, ""
	if beginsInDatabase(calls) && !containsOutsideEchoes([]byte(f.Text), cause.Rows[row].Unless) {
		f.Sign, f.Quote = uint16(row+1), f.Text
	}
}

// beginsInDatabase reports whether a trace begins in bbolt, unless another program called that, or in the restore of the key store.
func beginsInDatabase(calls []string) (inBolt bool) {
	inStore := false
	for _, call := range calls {
		has := func(parts ...string) bool { return record.ContainsAny([]byte(call), parts...) }
		switch {
		case IsStdlibCall(call) || has("go.uber.org/zap", "/capnslog."): // Go and the loggers only pass the panic on.
		case !inBolt && has("bolt.(*Tx).Bucket"): // It reads no page, so the transaction was nil, as while etcd stops.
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

// IsStdlibCall reports whether a call in a stack trace is in one of Go's own packages, of those that occur around bbolt.
func IsStdlibCall(call string) bool {
	root, _, hasPath := strings.Cut(call, "/")
	if hasPath {
		return slices.Contains(strings.Fields("container encoding hash internal io log math os runtime sync"), root)
	}
	return !strings.HasPrefix(call, "main.")
}
