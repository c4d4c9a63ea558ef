//go:build etcd

package fact

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/etcdtest"
)

// listing says that some releases of etcd have a message.
type listing struct {
	first, last string // releases; last may be empty
	gone        string // a release that ends the range without being part of it; may be empty
	phrase      string
	whole       bool // the phrase is a whole literal: the "msg" of a JSON record
}

// composed has the literals of the phrases that etcd puts together in more ways than isWritten can follow.
var composed = map[string][]string{
	"<me> switched to configuration voters=<voters>": {"%x switched to configuration %s", "voters=%s"},
	"published {Name:<text> ClientURLs:<*>":          {"published %+v to cluster %s"},
	"failed to read <peer> on stream <*> (<fault>)":  {"failed to %s %s on %s (%s)", "read", "stream Message"},
	"failed to dial <peer> on stream <*> (<fault>)":  {"failed to %s %s on %s (%s)", "dial", "stream Message"},
	"failed to write <peer> on stream <*> (<fault>)": {"failed to %s %s on %s (%s)", "write", "stream Message"},
	"failed to read <peer> on stream":                {"failed to %s %s on %s (%s)", "read", "stream Message"},
	"failed to dial <peer> on stream":                {"failed to %s %s on %s (%s)", "dial", "stream Message"},
	`read-only range request <*> with result "error:<*>" took too long (<took>) to execute`: {
		"%srequest %q with result %q took too long (%v) to execute", "read-only range", "error:%v",
	},
}

// listings returns those of the table of causes and of table.go.
func listings() (all []listing) {
	for _, row := range cause.Rows {
		for _, m := range row.Messages {
			if first, last, _ := strings.Cut(m.Releases, "-"); first != "" {
				all = append(all, listing{first: first, last: cmp.Or(last, first), phrase: m.Phrase})
			}
		}
	}
	for _, r := range raftRows {
		first, gone, _ := strings.Cut(r.releases, " until ")
		all = append(all, listing{first: first, gone: gone, phrase: r.text})
	}
	// 3.4 is the only release whose server can write both text and JSON.
	for _, r := range serverRows {
		first, gone, _ := strings.Cut(r.releases, " until ")
		if r.text != "" && r.releases != bySystemd {
			all = append(all, listing{first: first, last: "3.4", gone: gone, phrase: r.text})
		}
		if r.json != "" {
			all = append(all, listing{first: max(first, "3.4"), gone: gone, phrase: r.json, whole: true})
		}
	}
	return all
}

func TestMessagesAreInEtcdsSource(t *testing.T) {
	for _, release := range etcdtest.Releases {
		t.Run(release.Name, func(t *testing.T) {
			literals, err := release.Literals()
			require.NoError(t, err)
			for _, phrase := range missing(listings(), release.Name, literals) {
				t.Errorf("etcd %s has no message %q", release.Name, phrase)
			}
		})
	}
}

// The check must notice what really happened to one message.
func TestSourceCheckNoticesThatAMessageIsGone(t *testing.T) {
	wrong := []listing{{first: "3.4", phrase: "alarm raised"}}
	for _, release := range etcdtest.Servers {
		literals, err := release.Literals()
		require.NoError(t, err)
		require.Equal(t, release.Name != "3.5", len(missing(wrong, release.Name, literals)) > 0, release.Name)
	}
}

func TestSourceCheckOnMadeUpSource(t *testing.T) {
	literals := etcdtest.Literals([]byte(`package p
		// "only in a comment"
		var _ = []string{"%s", "%v: %v", "peer %x sent %s at term %d", "a long " + "sentence", "AskResp", "cannot open: %w", "file is busy"}`))
	for phrase, found := range map[string]bool{
		"long sentence":                       true,
		"peer <peer> sent <*> at term <term>": true,
		"sent <vote>Resp at term":             true,
		"sent AskResp at term 0":              true,
		"cannot open: file is busy":           true,
		"cannot open: file is gone":           false,
		"sent Answer at term":                 false,
		"peer <peer> sent <*> in term <term>": false,
		"at term <term> sent":                 false,
		"only in a comment":                   false,
	} {
		require.Equal(t, found, isWritten(phrase, literals), phrase)
	}
	part := []listing{{first: "3.5", last: "3.6", phrase: "long sentence", whole: true}}
	for release, want := range map[string]int{"3.4": 0, "3.5": 1, "3.6": 1, "3.7": 0} {
		require.Len(t, missing(part, release, literals), want, release)
	}
}

// missing returns the phrases that are listed for a release, but that its literals don't have.
func missing(all []listing, release string, literals []string) (phrases []string) {
	for _, l := range all {
		if release < l.first || l.last != "" && release > l.last || l.gone != "" && release >= l.gone || slices.Contains(phrases, l.phrase) {
			continue
		}
		parts := composed[l.phrase]
		if l.whole {
			parts = []string{l.phrase}
		}
		lacks := func(part string) bool { // The reader trims a message.
			return !slices.ContainsFunc(literals, func(literal string) bool { return strings.TrimSpace(literal) == part })
		}
		if slices.ContainsFunc(parts, lacks) || parts == nil && !isWritten(l.phrase, literals) {
			phrases = append(phrases, l.phrase)
		}
	}
	return phrases
}

var (
	// variable matches the parts of a phrase that etcd fills in: placeholders, numbers, lists and the names of raft's messages.
	variable = regexp.MustCompile(`<vote>Resp|\[<text>\]|<[a-z*]+>|\b\d+\b`)
	verb     = regexp.MustCompile(`%[-+#.\d]*[a-zA-Z]`)
)

// isWritten reports whether code with these literals can write a phrase. All its fixed text must be in one literal, in order, except
// that it may be put together from several in two ways: an error wraps another after a colon, and a format takes a whole literal.
func isWritten(phrase string, literals []string) bool {
	pieces := variable.Split(phrase, -1)
	if slices.ContainsFunc(literals, func(literal string) bool { return hasInOrder(literal, pieces) }) {
		return true
	}
	for at := range len(phrase) {
		if strings.HasPrefix(phrase[at:], ": ") && isWritten(phrase[:at+1], literals) && isWritten(phrase[at+2:], literals) {
			return true
		}
	}
	for _, argument := range literals {
		before, after, has := strings.Cut(phrase, argument)
		if !has || len(argument) < 4 || before == "" || after == "" {
			continue
		}
		for _, literal := range literals {
			if !strings.Contains(literal, "%") {
				continue
			}
			for _, at := range verb.FindAllStringIndex(literal, -1) {
				if hasInOrder(fmt.Sprint(literal[:at[0]], argument, literal[at[1]:]), pieces) {
					return true
				}
			}
		}
	}
	return false
}

func hasInOrder(text string, pieces []string) (has bool) {
	for _, piece := range pieces {
		if _, text, has = strings.Cut(text, piece); !has {
			return false
		}
	}
	return true
}
