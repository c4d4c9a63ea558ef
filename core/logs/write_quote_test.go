package logs_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"regexp"
	"strings"
	"testing"
	"testing/iotest"
	"unicode"
	"unicode/utf8"

	"github.com/stretchr/testify/require"
	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/extension"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/text"
	"pgregory.net/rapid"

	"glassraft/core/logs"
	"glassraft/core/script"
	"glassraft/tools/suite"
)

// secret is a part of every hostile text, so that a test can find it again.
const secret = "qzx"

// hostile are pieces of markup, scripts and terminal codes.
var hostile = []string{
	secret, " ", "`", "``", "\\", "*", "**", "_", "__", "~~", "-", ".", "|", "#", "1.", ">", "[", "]", "(", ")", "!", ":", "\"", "%s", "&lt;", "=", ",", "/",
	"<img src=x>", "<!--", "[a](http://a.example)", "![a](b)", "www.a.example", "http://a.example", "a@b.example", "\n", "\r", "\n# ", "\n|-|-|\n", "\ncrash 1\n",
	"\x1b[31m", "\x1b]0;a\a", "\x00", "\x7f", "\u009b", "\x9b", "\xff", "\u202e", "\u2066", "\u2028", "\u200b",
}

// hostileLogs returns logs with a text in every field and name that etcd or another tool fills in. With
// raw, JSON has the text's bytes instead of escapes.
func hostileLogs(evil string, raw bool) []logs.Source {
	const a, b, c = "aaaaaaaaaaaaaaa1", "bbbbbbbbbbbbbbb2", "ccccccccccccccc3"
	escaped, _ := json.Marshal(evil)
	if raw {
		escaped = []byte(`"` + strings.NewReplacer(`\`, `\\`, `"`, `\"`).Replace(evil) + `"`)
	}
	inJSON := strings.NewReplacer("$A", a, "$B", b, "$C", c, "$", string(escaped[1:len(escaped)-1]))
	inText := strings.NewReplacer("$A", a, "$B", b, "$C", c, "$", evil)
	record := func(second int, level, rest string) string {
		return fmt.Sprintf(`{"level":%q,"ts":"2026-03-02T10:00:%02d.000Z",%s}`+"\n", level, second, inJSON.Replace(`"logger":"$","caller":"$","msg":`+rest))
	}
	old := func(second int, rest string) string {
		return fmt.Sprintf("2026-03-02 10:00:%02d.000000 %s\n", second, inText.Replace(rest))
	}
	first := record(0, "info", `"starting an etcd server","etcd-version":"$","name":"$","data-dir":"$","initial-cluster":"$1=$"`) +
		record(1, "info", `"$A became leader at term 2"`) +
		record(2, "warn", `"alarm raised","alarm":"$","from":"$A"`) +
		record(3, "warn", `"request stats","time spent":"2s","remote":"$","response type":"$","response size":0,"request content":"$"`) +
		record(3, "warn", `"apply request took too long","took":"2s","request":"header:<> put:<$>","error":"$"`) +
		record(4, "error", `"$","error":"$","$":"$"`) +
		record(4, "info", `"added member","local-member-id":"$A","added-peer-id":"$C","added-peer-peer-urls":["$"]`) +
		record(9, "fatal", `"$","error":"$"`) + evil + "\n"
	second := record(0, "info", `"published local member to cluster through raft","local-member-id":"$B","local-member-attributes":"{Name:$2 ClientURLs:[$]}"`) +
		record(1, "info", `"raft.node: $B elected leader $A at term 2"`) +
		record(9, "warn", `"failed to reach the peer URL","address":"$","remote-member-id":"$A","error":"$"`) +
		record(10, "info", `"raft.node: $B lost leader $A at term 3"`) +
		record(11, "info", `"$B became leader at term 3"`) +
		record(30, "info", `"received signal; shutting down","signal":"$"`)
	third := evil + "3 " + old(1, "I | raft: raft.node: $C elected leader $A at term 2") +
		old(2, "W | etcdserver: alarm $ raised by peer $A") +
		old(3, "E | $: $") +
		old(11, "I | raft: raft.node: $C changed leader from $A to $B at term 3") +
		old(20, "N | pkg/osutil: received $ signal, shutting down...") +
		inText.Replace("Mar 02 10:00:21 $ etcd[1]: $\n") +
		inJSON.Replace(`{"_HOSTNAME":"$","MESSAGE":"$"}`+"\n")
	source := func(name, text string) logs.Source {
		return logs.Source{Name: name, Open: func() (io.Reader, error) { return strings.NewReader(text), nil }}
	}
	return []logs.Source{
		source(evil, first), source(evil+"/2.log", second), source("3"+evil, third), source(evil+"4", "empty\n"),
		{Name: evil + "5", Open: func() (io.Reader, error) { return nil, errors.New(evil) }},
		{Name: evil + "6", Open: func() (io.Reader, error) { return iotest.ErrReader(errors.New(evil)), nil }},
	}
}

// requireVisible fails if a text has anything but line ends and characters that people can see.
func requireVisible(t require.TestingT, text string) {
	require.True(t, utf8.ValidString(text), "%q", text)
	require.False(t, strings.ContainsFunc(text, func(c rune) bool { return c != '\n' && !unicode.IsPrint(c) }), "%q", text)
}

// requireOnlyOurMarkup parses a report as GitHub's Markdown, and fails if it has other markup than its own.
func requireOnlyOurMarkup(t require.TestingT, report string) {
	source := []byte(report)
	root := parser.New(parser.WithExtensions(extension.NewGFMParser(), extension.NewFootnoteParser())).Parse(source)
	kinds := map[ast.NodeKind]int{}
	_ = ast.Walk(root, func(node ast.Node, entering bool) (ast.WalkStatus, error) {
		if !entering {
			return ast.WalkContinue, nil
		}
		kinds[node.Kind()]++
		switch n := node.(type) {
		case *ast.Document, *ast.Paragraph, *ast.ListItem:
		case *ast.CodeSpan:
			return ast.WalkSkipChildren, nil
		case *ast.Text:
			require.False(t, strings.ContainsAny(n.Value.Str(source), "`<&@\\"), "%q in\n%s", n.Value.Str(source), report)
		case *ast.List:
			require.Equal(t, root, n.Parent(), report)
			require.False(t, n.IsOrdered(), report)
		case *ast.Heading:
			require.NotContains(t, text.NewLines(n.Source()).Str(source), secret, report)
		case *ast.Strong:
			require.Equal(t, 1, n.Parent().ChildCount(), "only titles are bold:\n%s", report)
		case *ast.AutoLink:
			require.Regexp(t, makersPage, n.Destination.Value(source), report)
		default:
			require.Fail(t, "markup from the logs: "+node.Kind().String(), report)
		}
		return ast.WalkContinue, nil
	})
	require.Equal(t, strings.Count(report, "`"), 2*kinds[ast.KindCodeSpan], report)
}

// commandsOf returns a script without its texts and comments, and with the nodes in any order.
func commandsOf(text string) string {
	text = regexp.MustCompile(`(?m)^(say|title|#) .*$`).ReplaceAllString(text, "$1")
	return regexp.MustCompile(`(?m)^(set-randomized.*\n)+|\d`).ReplaceAllString(text, "")
}

func requireStaysText(t require.TestingT, evil string, raw bool) {
	sources := hostileLogs(evil, raw)
	r, harmless := logs.NewReader(), logs.NewReader()
	r.ReadAll(sources)
	harmless.ReadAll(hostileLogs("a", false))
	for _, o := range []logs.Options{{}, {Anonymous: true}} {
		reports, err := r.Explain(o)
		require.NoError(t, err)
		var all []string
		for _, report := range reports {
			requireOnlyOurMarkup(t, report.String())
			all = append(all, report.String())
		}
		for _, recording := range r.Recordings(o) {
			all = append(all, recording.Names...)
			for _, m := range recording.Moments {
				all = append(all, m.Sentence, m.State.Why, fmt.Sprint(m.Lines))
			}
		}
		if play, err := r.Script(3, o); err == nil { // Raw line ends may have broken the election.
			_, err = script.Parse(play)
			require.NoError(t, err, play)
			if want, _ := harmless.Script(3, o); !strings.Contains(evil, "\n") || !raw {
				require.Equal(t, commandsOf(want), commandsOf(play))
			}
			all = append(all, play)
		}
		requireVisible(t, strings.Join(all, "\n"))
		if o.Anonymous {
			require.NotContains(t, strings.Join(all, "\n"), secret)
		}
	}
	accounts, err := logs.Accounts(sources)
	require.NoError(t, err)
	for _, a := range accounts {
		requireOnlyOurMarkup(t, a.Text)
		require.NotContains(t, a.Anonymous, secret)
		for _, q := range a.Quotes {
			requireVisible(t, q.File+q.Text)
		}
		for _, p := range a.Report {
			require.NotContains(t, p.Text, "\n")
			for _, l := range p.Lines {
				require.NotEmpty(t, a.Quote(l), "%q", l)
			}
		}
	}
}

func TestTextFromLogsStaysText(t *testing.T) {
	suite.FullOnly(t, "the seeds of FuzzTextFromLogs try each piece")
	t.Parallel()
	for _, piece := range hostile {
		for _, evil := range []string{piece + secret + piece, secret + piece + secret} {
			requireStaysText(t, evil, false)
		}
	}
	suite.Check(t, func(t *rapid.T) {
		pieces := rapid.SliceOfN(rapid.SampledFrom(hostile), 0, 4)
		evil := strings.Join(pieces.Draw(t, "before"), "") + secret + strings.Join(pieces.Draw(t, "after"), "")
		requireStaysText(t, evil, rapid.Bool().Draw(t, "raw"))
	})
}

// The test above proves nothing about a field that the report does not show.
func TestHostileLogsReachTheReport(t *testing.T) {
	t.Parallel()
	r := logs.NewReader()
	r.ReadAll(hostileLogs("<b>\x1b", false))
	report := explain(t, r, logs.Options{})
	for _, phrase := range []string{
		"stop signal at 10:00:30.000: `<b>\\x1b`.", "exited with an error: `<b>\\x1b`.", "[`<b>\\x1b`:8]",
		"`<b>\\x1b4` and ", "missing from this report: `<b>\\x1b`",
	} {
		require.Contains(t, report, phrase)
	}
	_, err := r.Script(3, logs.Options{})
	require.NoError(t, err)
}

func TestErrorsHaveNoControlCharacters(t *testing.T) {
	t.Parallel()
	const evil = "a\x1b[2J\u202e\xff"
	failure := &fs.PathError{Op: "open", Path: evil, Err: fs.ErrPermission}
	_, ofAccounts := logs.Accounts([]logs.Source{{Name: evil, Open: func() (io.Reader, error) { return nil, failure }}})
	for _, err := range []error{ofAccounts, logs.NewReader().Read(evil, iotest.ErrReader(failure))} {
		require.ErrorIs(t, err, fs.ErrPermission)
		require.ErrorContains(t, err, `a\x1b[2J\u202e\xff`)
		requireVisible(t, err.Error())
	}
}

func FuzzTextFromLogs(f *testing.F) {
	for _, piece := range hostile {
		f.Add(piece, piece, true)
	}
	f.Fuzz(func(t *testing.T, before, after string, raw bool) {
		requireStaysText(t, before+secret+after, raw)
	})
}

// makersPage matches the links of the advice.
const makersPage = `^https://(etcd\.io/docs/latest|docs\.(k3s|rke2|k0sproject|okd)\.io|www\.talos\.dev|github\.com/(etcd-io|ahrtr))/[\w/#.-]+$`
