package words_test

import (
	"os"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/web"
)

// web/src/translate.js has the same expressions, character for character; see TestTheBrowserCutsInTheSameWay.
var (
	// value matches a part of a text that varies: something in brackets or quotation marks, something with a digit (S1,
	// 150ms, §5.2), or a key and what was appended to it (x+a). values matches a whole list of them as one value.
	value  = `(?:\([^()]*\)|“[^”]*”|[\w@/=+#§-]*\d(?:[\w%=/+]|[.:|][\w%=/+])*|\b[a-z]+\+[a-z]+\b)`
	values = regexp.MustCompile(value + `(?:(?:, ?` + value + `)*(?: and | or )` + value + `|(?:, ?` + value + `)+)?`)
	cuts   = regexp.MustCompile(`([^\n]*?)([.:;!?]\s+| · |, then |\n|$)`)
	parts  = regexp.MustCompile(`^([^\w“(§]*)(.*?)([^\w”)§.:;!?%…]*)$`)
)

// piecesOf cuts a text into the pieces that are translated separately, mostly sentences or clauses, and replaces each value
// by its number in braces, from 1: "{1} votes for {2}." Text in brackets is cut into pieces of its own. Pieces without a
// letter are left out.
func piecesOf(text string) []string {
	var pieces []string
	for _, cut := range cuts.FindAllStringSubmatch(text, -1) {
		piece := cut[1]
		if cut[2] != "" && strings.Contains(".:;!?", cut[2][:1]) {
			piece += cut[2][:1]
		}
		var held []string
		key := values.ReplaceAllStringFunc(parts.FindStringSubmatch(piece)[2], func(v string) string {
			held = append(held, v)
			return "{" + strconv.Itoa(len(held)) + "}"
		})
		if letters.MatchString(key) {
			pieces = append(pieces, key)
		}
		for _, v := range held {
			if inner, is := strings.CutPrefix(v, "("); is {
				pieces = append(pieces, piecesOf(strings.TrimSuffix(inner, ")"))...)
			}
		}
	}
	return pieces
}

var letters = regexp.MustCompile(`[A-Za-z]`)

func TestPieces(t *testing.T) {
	t.Parallel()
	for text, want := range map[string][]string{
		"":                                 nil,
		" 12 · 3 ms":                       {"{1} ms"},
		"S1 crashes. It is down.":          {"{1} crashes.", "It is down."},
		"S1, S2 and S3 hold index 2 to 4.": {"{1} hold index {2} to {3}."},
		"one of S1 or S2, and S3":          {"one of {1}, and {2}"},
		"A majority (S1, S2) holds it (a heartbeat).":   {"A majority {1} holds it {2}.", "a heartbeat"},
		"S1 writes term 2, then sends entry 3":          {"{1} writes term {2}", "sends entry {1}"},
		"S1’s vote: no":                                 {"{1}’s vote:", "no"},
		"Client “c 1” waits;\nit asks again in 150.5ms": {"Client {1} waits;", "it asks again in {1}"},
		"✓ Election Safety":                             {"Election Safety"},
		"← Show more …":                                 {"Show more …"},
		"Raft paper §5.2, §9.3; dissertation §3.4":      {"Raft paper {1};", "dissertation {1}"},
		"Ready":        {"Ready"},
		"half of it (": {"half of it"},
	} {
		require.Equal(t, want, piecesOf(text), "%q", text)
	}
}

// web/src/translate.js cuts texts with the same expressions and translates the same attributes; web/src/patch.js leaves out the same
// elements.
func TestTheBrowserCutsInTheSameWay(t *testing.T) {
	t.Parallel()
	page, err := web.Files.ReadFile("src/translate.js")
	require.NoError(t, err)
	here, err := os.ReadFile("pieces_test.go")
	require.NoError(t, err)
	for _, name := range []string{"value", "values", "cuts", "parts"} {
		require.Equal(t, literals(t, string(here), name+" "), literals(t, string(page), "const "+name+" "), name)
	}
	attributes := `translatedAttributes = new Set(["` + strings.Join(spoken, `", "`) + `"]);`
	require.True(t, strings.Contains(string(page), attributes), "translate.js must translate the attributes %v", spoken)
	patch, err := web.Files.ReadFile("src/patch.js")
	require.NoError(t, err)
	elements := `const untranslated = "[translate=no], ` + strings.Join(unspoken, ", ") + `";`
	require.True(t, strings.Contains(string(patch), elements), "patch.js must leave out the elements %v", unspoken)
}

// literals joins the raw string literals in the first line that begins with the given text.
func literals(t *testing.T, source, begins string) string {
	t.Helper()
	for line := range strings.Lines(source) {
		if strings.HasPrefix(strings.TrimSpace(line), begins) {
			parts := strings.Split(line, "`")
			require.Greater(t, len(parts), 2, line)
			joined := ""
			for i := 1; i < len(parts); i += 2 {
				joined += parts[i] + "\n"
			}
			return joined
		}
	}
	require.Fail(t, "not found", begins)
	return ""
}
