package logs_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
)

func TestACertificateIsCalledExpiredOnlyIfItMayBe(t *testing.T) {
	t.Parallel()
	const (
		invalid = "tls: failed to verify certificate: x509: certificate has expired or is not yet valid"
		early   = invalid + ": current time 2026-05-12T10:14:03+02:00 is before 2026-05-12T08:26:40Z"
		late    = invalid + ": current time 2026-05-12T08:14:03Z is after 2026-05-11T08:26:40Z"
		alert   = "remote error: tls: expired certificate" // The other end gets this in both cases.
	)
	for name, row := range map[string]struct {
		errors       []string
		says, denies string
	}{
		"not valid yet":                  {[]string{early}, `(?s)would become valid 12 min 37 s later.*Compare the clocks`, `(?i)expired certificate|had expired|renew the|certificate-expired`},
		"with the other end's alert":     {[]string{early, alert}, `was not valid yet`, `(?i)expired certificate\.|had expired|renew the|certificate-expired`},
		"with an expired one":            {[]string{early, late}, `(?s)was not valid yet.*expired certificate`, `^$`},
		"its dates are cut off":          {[]string{early[:len(early)-12]}, `would become valid some time later`, `had expired`},
		"expired":                        {[]string{late}, `Renew the certificate`, `not valid yet`},
		"without dates":                  {[]string{invalid}, `had expired or was not yet valid`, `not valid yet`},
		"another error with those words": {[]string{"EOF: a is before b"}, `TLS handshake`, `not valid yet`},
	} {
		for _, message := range []string{"rejected connection on client endpoint", "rejected connection on peer endpoint"} {
			text := ""
			for i, e := range row.errors {
				text += fmt.Sprintf(`{"level":"warn","ts":"2026-05-12T08:14:0%d.201554Z","caller":"embed/config_logging.go:170","msg":%q,"error":%q}`+"\n", 3+i, message, e)
			}
			reports, err := read(t, []log{{"a.log", text}}).Explain(logs.Options{})
			require.NoError(t, err)
			report := fmt.Sprintln(reports[0], reports[0].Causes)
			require.Regexp(t, row.says, report, name)
			require.NotRegexp(t, row.denies, report, name)
		}
	}
}
