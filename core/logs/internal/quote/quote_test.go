package quote_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs/internal/quote"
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
