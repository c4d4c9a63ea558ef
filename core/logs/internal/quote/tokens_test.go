package quote_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs/internal/quote"
)

func TestHideTokens(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"deleting token abcdefghijklmnop.12 for user root": "deleting token (token left out) for user root",
		"GET /auth/eyJhbGciOiJSUzI1NiJ9.eyJ9.c2ln failed":  "GET (token left out) failed",
		`"x":"eyJhbGciOiJSUzI1NiJ9.e30.c2ln","y":1`:        `"x":"(token left out)","y":1`,
	} {
		require.Equal(t, want, quote.HideTokens(text))
	}
	for _, text := range []string{
		"failed to parse jwt token: crypto/ecdsa: verification error",
		"--initial-cluster-token=etcd-cluster-of-the-shop",
		"ETCD_INITIAL_CLUSTER_TOKEN=etcd-cluster-of-the-shop",
		"dial tcp etcd-0.etcd.default.svc:2380, member 8e9e05c52164694d.",
	} {
		require.Equal(t, text, quote.HideTokens(text))
	}
}

func FuzzHideTokens(f *testing.F) {
	f.Add(`"token":"abcdefghijklmnop.12", Bearer  eyJ`)
	f.Add("\xff: a")
	f.Fuzz(func(t *testing.T, text string) {
		if hidden := quote.HideTokens(text); !strings.Contains(hidden, "(token left out)") {
			require.Equal(t, text, hidden)
		}
	})
}
