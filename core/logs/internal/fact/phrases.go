package fact

import (
	"slices"
	"strings"

	"glassraft/core/logs/internal/cause"
)

// otherPhrases are fixed texts of etcd, raft and Go that describe an error, and that the table of causes lacks.
var otherPhrases = []string{
	"terminated", "interrupt",
	"unexpected EOF", "use of closed network connection", "context deadline exceeded", "no such file or directory", "bad certificate",
	"TCP streaming connection", "became inactive", "leadership transfer failed", "failed to process Raft message",
	"stepped down to follower since quorum is not active", "Was the raft log corrupted, truncated, or lost?",
	"failed to apply request", "request cancelled", "failed to revoke lease", "is not a valid flag",
	"server error", "server stopped", "panic:", "fatal error:", "runtime error", "nil pointer dereference", "out of memory", "Main process exited",
}

// phraseBytesMin is the minimum length of a phrase. It excludes the short words between a message's placeholders.
const phraseBytesMin = 8

// phrases are the texts that an anonymous report may quote, because they contain no host names, keys or other private
// data: otherPhrases, and the fixed parts of the table of causes.
var phrases = func() []string {
	all := slices.Clone(otherPhrases)
	for i := range cause.Rows {
		for _, with := range cause.Rows[i].With {
			all = append(all, strings.TrimSpace(with))
		}
		for _, m := range cause.Rows[i].Messages {
			for _, s := range compile(row{text: m.Phrase}).segments {
				if fixed := strings.Trim(s.literal, " ([)]>:,"); len(fixed) >= phraseBytesMin {
					all = append(all, fixed)
				}
			}
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}()

// Phrases returns the known phrases that occur in a text, in order of appearance and without duplicates.
func Phrases(text string) (found []string) {
	for i := 0; i < len(text); i++ {
		longest := ""
		for _, p := range phrases {
			if len(p) > len(longest) && strings.HasPrefix(text[i:], p) {
				longest = p
			}
		}
		if longest == "" {
			continue
		}
		if i += len(longest) - 1; !slices.Contains(found, longest) {
			found = append(found, longest)
		}
	}
	return found
}
