package fact

import (
	"bytes"
	"cmp"
	"slices"
	"strings"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/record"
)

// sign is a compiled phrase from the table of causes.
type sign struct {
	pattern

	row       int
	ofEtcd    bool // etcd writes the phrase, or the phrase names etcd
	ambiguous bool // other programs write the phrase too
}

// signsByHash indexes all signs by the hashStart of their phrase. It must be fast, because MatchSign looks up every
// word of every line.
var signsByHash = func() (index [1 << 10][]sign) {
	for i := range cause.Rows {
		for _, m := range cause.Rows[i].Messages {
			at := hashStart([]byte(m.Phrase))
			index[at] = append(index[at], sign{
				pattern:   compile(row{text: m.Phrase + "<*>"}),
				row:       i,
				ofEtcd:    m.Releases != "" || strings.Contains(m.Phrase, "etcd") || strings.Contains(m.Phrase, "data store"),
				ambiguous: slices.Contains(cause.Ambiguous, m.Phrase),
			})
		}
	}
	return index
}()

const hashedBytes = 4

// usageLine is what etcd prints after a flag error. It identifies etcd, whereas the error itself reads the same in all
// Go programs.
const usageLine = "etcd [flags]"

func hashStart(text []byte) int {
	return (((int(text[0])*31+int(text[1]))*31+int(text[2]))*31 + int(text[3])) % (1 << 10)
}

// Cause returns the row of the table of causes that the fact's line shows, or nil.
func (f *Fact) Cause() *cause.Row {
	if f.Sign == 0 {
		return nil
	}
	return &cause.Rows[f.Sign-1]
}

// MatchSign searches a record for a known cause, and stores it in f. Call it after Match and Classify. If several
// causes match, the first in cause.Rows wins. It returns the updated verdict, and whether the message is one that only
// etcd writes.
func MatchSign(r *record.Record, f *Fact, verdict Verdict) (_ Verdict, ofEtcd bool) {
	if f.Kind == Routine {
		return verdict, false
	}
	texts := [...][]byte{r.Message, nil, nil}
	if verdict != Harmless {
		texts[1], texts[2] = r.ErrorText(), alarmOf(r)
	}
	has := func(phrases []string) bool {
		return containsOutsideEchoes(texts[0], phrases) || containsOutsideEchoes(texts[1], phrases) || containsOutsideEchoes(texts[2], phrases)
	}
	var best *sign
	var captured Fact
	for _, text := range texts {
		echoFrom, echoTo := 0, 0 // Echoes are located lazily, because few lines contain a sign.
		for at := 0; at+hashedBytes <= len(text); at++ {
			if at > 0 && isLetter(text[at-1]) {
				continue
			}
			candidates := signsByHash[hashStart(text[at:])]
			for i := range candidates {
				s := &candidates[i]
				if !s.matchesPrefix(text[at:]) || best != nil && best.row <= s.row {
					continue
				}
				for echoTo <= at {
					echoFrom, echoTo = nextEcho(text, echoTo)
				}
				if at > echoFrom {
					continue
				}
				row, found := &cause.Rows[s.row], Fact{}
				needsTrouble := verdict == Harmless && !row.Info
				if needsTrouble || !s.match(text[at:], &found) {
					continue
				}
				lacksContext := len(row.With) > 0 && !has(row.With) || len(row.AlsoWith) > 0 && !has(row.AlsoWith)
				if lacksContext || has(row.Unless) || s.ambiguous && r.Bracketed {
					continue
				}
				if s.ofEtcd || at == 0 && r.Level == 0 || r.FromEtcd() {
					best, captured = s, found
					isUnknownLine := r.Stray && r.Level == 0 && f.Kind == None && !r.FromEtcd()
					f.Mention = isUnknownLine && isProse(text, at)
				}
			}
		}
	}
	if best == nil {
		if r.Level == 'P' && f.Kind == FatalError {
			f.MatchTrace(r.Calls())
		}
		return verdict, string(r.Message) == usageLine
	}
	if f.Kind == None {
		f.Kind = KnownSign
		f.readCommonFields(r.Fields)
	}
	f.Sign = uint16(best.row + 1)
	f.Member, f.Peer, f.Took = cmp.Or(f.Member, captured.Member), cmp.Or(f.Peer, captured.Peer), cmp.Or(f.Took, captured.Took)
	f.PeerCluster, f.Quote = cmp.Or(f.PeerCluster, captured.PeerCluster), quoteOf(r)
	return max(verdict, NeedsExplanation), best.ofEtcd && !best.ambiguous
}

// isProse reports whether the phrase at line[at:] seems to be quoted in a sentence that a person wrote. In a real
// error, the phrase begins the line or a field, or follows the ": " of a wrapped Go error.
func isProse(line []byte, at int) bool {
	if at == 0 {
		return false
	}
	isSentence := line[0] >= 'A' && line[0] <= 'Z' && line[len(line)-1] == '.' || bytes.IndexByte(line[:at], '`') >= 0
	return isSentence || !endsWithAny(line[:at], []string{": ", "] ", `:"`, `="`})
}

// alarmOf returns the field in which a record about an alarm or a health check names the alarm, or nil.
func alarmOf(r *record.Record) []byte {
	if record.ContainsAny(r.Message, "alarm", "Health check", "/health error") {
		for name, value := range r.Fields.All {
			if string(name) == "alarm" || string(name) == "reason" || string(name) == "output" {
				return value
			}
		}
	}
	return nil
}

func isLetter(c byte) bool { return c|' ' >= 'a' && c|' ' <= 'z' }

// quoteOf returns the text to quote for a record: its error or, if it has none, its message. The error is preferred
// because the message often misleads: etcd logs "discovery failed" for almost any failure at startup.
func quoteOf(r *record.Record) string {
	text := r.ErrorText()
	if len(text) == 0 {
		text = r.Message
	}
	text, _, _ = bytes.Cut(text, []byte("\n"))
	return string(text[:min(len(text), textMax)])
}

// BeginsWithEtcdPhrase reports whether a message begins like a known cause that only etcd logs.
func BeginsWithEtcdPhrase(message []byte) bool {
	for i := range cause.Rows {
		for _, m := range cause.Rows[i].Messages {
			start, _, _ := strings.Cut(m.Phrase, "<")
			if m.Releases != "" && bytes.HasPrefix(message, []byte(start)) && !slices.Contains(cause.Ambiguous, m.Phrase) {
				return true
			}
		}
	}
	return false
}
