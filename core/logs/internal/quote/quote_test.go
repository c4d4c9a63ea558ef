package quote_test

import (
	"os/exec"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs/internal/quote"
	"glassraft/tools/suite"
)

func TestUsualNamesOfFilesStayAsTheyAre(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"etcd-1.log", "etcd/0.log.20261218-160605", "etcd_kube-system_etcd-5f.log", "etcd.log (2)", "standard input"} {
		require.Equal(t, name, quote.File(name))
	}
	for _, name := range []string{"_a_", "a-_b_-c", "www.a.example", "1. a", "- a", "a (b)", "a (2) *b*", "a](b)"} {
		require.Equal(t, "`"+name+"`", quote.File(name))
	}
}

func TestCode(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{"": "`\"\"`", " größe\t1 ": "`größe 1`", "a`\n\x9b\u009b\U000e0001": "`a\\x60\\x0a\\x9b\\u009b\\U000e0001`"} {
		require.Equal(t, want, quote.Code(text))
	}
}

// The shell must see exactly the text, as one word.
func FuzzShell(f *testing.F) {
	suite.FullOnly(f, "needs a shell")
	for _, text := range []string{"plain", "a b", "it's", `$(id) "x" \`, "*", "~", "=a", "a;b|c&d", "#a", "é"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		word, ok := quote.Shell(text)
		if !ok {
			return
		}
		out, err := exec.CommandContext(t.Context(), "sh", "-c", "printf '[%s]' "+word).Output()
		require.NoError(t, err)
		require.Equal(t, "["+text+"]", string(out))
	})
}
