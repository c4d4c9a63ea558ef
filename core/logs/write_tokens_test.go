package logs_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
)

func TestNoReportQuotesAToken(t *testing.T) {
	t.Parallel()
	const text, json = "2026-03-02 09:55:52.020041 ", `{"level":"warn","ts":"2026-03-02T09:55:52.020041Z","caller":"auth/store.go:1","msg":`
	long := "eyJhbGciOiJIUzI1NiJ9.eyJ" + strings.Repeat("c2Vy", 80) + ".c2ln-SECRET_x"
	for _, token := range []string{long, "eyJhbGciOiJSUzI1NiJ9.eyJSECRET2VybmFtZSI6InJvb3QifQ.c2ln-SECRET_x", "abcdeSECRETfghij.197", "madeUpHeader.SECRET.madeUpSignature"} {
		for _, format := range []string{
			text + "W | auth: invalid auth token: %s",
			text + "W | auth: invalid jwt token: %s",
			text + "E | etcdserver: an unknown error: Authorization: Bearer %s",
			text + "C | etcdserver: an unknown failure: token=%s",
			text + `W | etcdserver: request "header:<ID:1 > authenticate:<name:\"root\" simple_token:\"%s\" > " with result "size:5" took too long (2s) to execute`,
			json + `"invalid auth token","token":"%s"}`,
			json + `"failed to parse a JWT token","token":"%s","error":"crypto/rsa: verification error"}`,
			json + `"something new","error":"bad token: %s"}`,
		} {
			line := fmt.Sprintf(format, token)
			a := accounts(t, []log{{"a.log", "2026-03-02 09:55:50.000000 I | raft: a1 became leader at term 2\n" + line + "\n"}})[0]
			evidence := a.Quote(logs.Line{File: "a.log", Number: 2})
			require.Contains(t, evidence, "(token left out)", line)
			require.NotContains(t, a.Text+a.Anonymous+evidence, "SECRET", line)
		}
	}
}

func TestABadSignatureGetsNoAdviceAboutExpiry(t *testing.T) {
	t.Parallel()
	for _, later := range []string{"", "2026-03-02 11:00:00.000000 I | raft: 8e9e05c52164694d became leader at term 2\n"} {
		text := explain(t, read(t, []log{{"a.log", `2026-03-02 09:55:52.020022 W | auth: failed to parse jwt token: crypto/rsa: verification error
2026-03-02 09:55:52.020041 W | auth: invalid auth token: madeUpHeader.madeUpClaims.madeUpSignature
` + later}}), logs.Options{})
		require.Contains(t, text, "signature did not match")
		require.Contains(t, text, "crypto/rsa: verification error")
		require.Contains(t, text, "the same JWT key")
		require.NotRegexp(t, `expire|auth-token-ttl|cannot explain`, text)
	}
}

func TestAnExpiredTokenBesideABadSignatureIsStillReported(t *testing.T) {
	t.Parallel()
	reports, err := read(t, []log{{"a.log", `2026-03-02 09:55:52.020022 W | auth: failed to parse jwt token: crypto/rsa: verification error
2026-03-02 09:55:53.020022 W | auth: failed to parse jwt token: Token is expired
`}}).Explain(logs.Options{})
	require.NoError(t, err)
	require.Equal(t, []string{"token-signature", "token-invalid"}, reports[0].Causes)
}
