package filekind_test

import (
	"archive/tar"
	"bytes"
	"encoding/binary"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"unicode/utf16"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/internal/filekind"
)

const etcdLine = `{"level":"info","ts":"2024-01-01T16:06:15.000Z","logger":"raft","msg":"1 became leader at term 2"}`

var resultLink = "https://example.org/#result1.300." + strings.Repeat("Ab-_", 20)

// contents returns the files that match the patterns, by name.
func contents(t *testing.T, patterns ...string) map[string]string {
	t.Helper()
	all := map[string]string{}
	for _, pattern := range patterns {
		names, err := filepath.Glob(pattern)
		require.NoError(t, err)
		require.NotEmpty(t, names, pattern)
		for _, name := range names {
			content, err := os.ReadFile(name)
			require.NoError(t, err)
			all[name] = string(content)
		}
	}
	return all
}

// kindOf returns the kind of a file whose name says nothing.
func kindOf(content string) filekind.Kind {
	return filekind.Of("", []byte(content[:min(len(content), filekind.HeadBytes)]))
}

func inUTF16(text string, order binary.AppendByteOrder) string {
	var content []byte
	for _, unit := range utf16.Encode([]rune(text)) {
		content = order.AppendUint16(content, unit)
	}
	return string(content)
}

func TestEveryLogOfTheReadersTestsIsRead(t *testing.T) {
	t.Parallel()
	const in = "../../../core/logs/testdata/"
	for name, content := range contents(t, in+"*/*.log", in+"*/*.gz", in+"*/*host*.txt", in+"made-up/*.txt") {
		require.Contains(t, []filekind.Kind{filekind.Log, filekind.Timestamped}, kindOf(content), name)
	}
}

func TestAScriptIsAScriptWhateverItsCommentsHold(t *testing.T) {
	t.Parallel()
	raft, err := exec.CommandContext(t.Context(), "go", "list", "-m", "-f", "{{.Dir}}", "go.etcd.io/raft/v3").Output()
	require.NoError(t, err)
	upstream := filepath.Join(strings.TrimSpace(string(raft)), "testdata", "*.txt")
	for want, patterns := range map[filekind.Kind][]string{
		filekind.Script:    {upstream, "../../../web/lessons/*.txt"},
		filekind.Challenge: {"../../../web/challenges/*.txt", "../../grade/testdata/version1/challenge.txt"},
	} {
		for name, text := range contents(t, patterns...) {
			for _, comment := range []string{"From the lecture at 10:15:30", etcdLine, resultLink} {
				commented := "# " + comment + "\r\n\n" + text + "\n  # " + comment
				require.Equal(t, want, kindOf(commented), "%s with %s", name, comment)
			}
			require.Equal(t, want, kindOf(inUTF16("\ufeff# 10:15:30\n"+text, binary.LittleEndian)), name)
		}
	}
}

func TestSavedRunsOfEveryRelease(t *testing.T) {
	t.Parallel()
	for name, content := range contents(t, "../../../core/script/testdata/*.run", "../../../core/script/testdata/*/*.run") {
		require.Equal(t, filekind.SavedRun, kindOf(content+etcdLine), name)
	}
}

func TestKinds(t *testing.T) {
	t.Parallel()
	var archive bytes.Buffer
	require.NoError(t, tar.NewWriter(&archive).WriteHeader(&tar.Header{Name: "glassraft 1"}))
	for name, row := range map[string]struct {
		content string
		want    filekind.Kind
	}{
		"nothing":                    {"", filekind.Unknown},
		"a picture":                  {"\x89PNG\r\n\x1a\n", filekind.Unknown},
		"only a comment":             {"# " + etcdLine, filekind.Unknown},
		"a script without a version": {"# 10:15:30\ntitle Mine\nadd-nodes 3", filekind.Unknown},
		"a time in a request":        {"add-nodes 1\npropose 1 set at 10:15:30", filekind.Script},
		"a byte order mark":          {"\ufeff# 10:15:30\nglassraft 1", filekind.Script},
		"a time":                     {"x 09:09:09", filekind.Timestamped},
		"nearly times":               {"16-06-15 16:06:1/ 16:06:1: 16:06:1", filekind.Unknown},
		"a log after a root prompt":  {"# journalctl -u etcd\n" + etcdLine, filekind.Log},
		"a log after our command":    {"glassraft logs etcd.log\n" + etcdLine, filekind.Log},
		"a log from PowerShell":      {inUTF16("\ufeff"+etcdLine, binary.LittleEndian), filekind.Log},
		"a log in CSV":               {`"{""level"":""info""}"`, filekind.Log},
		"a log in JSON":              {`{"log":"{\"level\":\"info\"}"}`, filekind.Log},
		"a key like a link in a log": {etcdLine + "\nkey /jobs/result1.2.json", filekind.Log},
		"a panic":                    {"panic: tocommit(9) is out of range", filekind.Log},
		"a tar archive":              {archive.String(), filekind.Log},
		"xz":                         {"\xfd7zXZ\x00\x00", filekind.Log},
		"a zip archive":              {"PK\x03\x04", filekind.Zip},
		"an old spreadsheet":         {"\xd0\xcf\x11\xe0", filekind.OldOffice},
		"a PDF":                      {"%PDF-1.7 2024-01-01T16:06:15", filekind.PDF},
		"a link that is cut off":     {"#result1.300.Ab", filekind.Results},
		"a mail that quotes raft":    {"10:15:30 S1 became leader at term 2, see " + resultLink, filekind.Results},
		"a link that mail has split": {"#res=\nult1.300.Ab", filekind.Results},
		"a link in UTF-16":           {inUTF16("\ufeff"+resultLink, binary.BigEndian), filekind.Results},
	} {
		require.Equal(t, row.want, kindOf(row.content), name)
	}
}

func TestANameCountsOnlyIfTheContentSaysNothingElse(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"etcd.log", "a/etcd.log.1", "etcd.log-20240101"} {
		require.Equal(t, filekind.Log, filekind.Of(name, nil), name)
		require.Equal(t, filekind.Script, filekind.Of(name, []byte("glassraft 1")), name)
	}
	require.Equal(t, filekind.Unknown, filekind.Of("my.log.d/a.logic", nil))
}

func FuzzACommentKeepsAScriptAScript(f *testing.F) {
	for _, seed := range []string{etcdLine, resultLink, "10:15:30", "\xff\xfe#", "PK\x03\x04", "  1AY&SY"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, comment string) {
		filekind.Of(comment, []byte(comment)) // It must not panic.
		if text, isScript := filekind.ScriptText([]byte(comment)); isScript {
			require.NotContains(t, text, "\r")
		}
		if !strings.ContainsFunc(comment, func(r rune) bool { return r < ' ' }) {
			require.Equal(t, filekind.Script, filekind.Of("", []byte("# "+comment+"\nglassraft 1\n")))
		}
	})
}
