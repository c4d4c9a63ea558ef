//go:build lighthouse

package a11y_test

import (
	"encoding/json"
	"os"
	"os/exec"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/internal/browser"
)

// lighthouse is the npm package. It is not in web/package.json, because its 113 packages are needed only here.
const lighthouse = "lighthouse@13.9.1"

// TestLighthouse requires the full score for accessibility and best practices.
func TestLighthouse(t *testing.T) {
	chromium, err := browser.Path(browser.Chromium)
	require.NoError(t, err)
	page := harness.NewTab(t, nil).URL

	run := exec.CommandContext(t.Context(), "npm", "exec", "--yes", "--package="+lighthouse, "--", "lighthouse", page,
		"--quiet", "--output=json", "--only-categories=accessibility,best-practices", "--no-enable-error-reporting",
		"--chrome-flags=--headless=new --no-sandbox --disable-gpu")
	run.Env = append(run.Environ(), "CHROME_PATH="+chromium)
	run.Stderr = os.Stderr
	text, err := run.Output()
	require.NoError(t, err)
	var report struct {
		Categories map[string]struct{ Score float64 }
		Audits     map[string]struct {
			Title string
			Score *float64 // nil if it does not apply
		}
	}
	require.NoError(t, json.Unmarshal(text, &report))
	for _, audit := range report.Audits {
		if audit.Score != nil && *audit.Score < 1 {
			t.Log(audit.Title)
		}
	}
	for _, category := range []string{"accessibility", "best-practices"} {
		require.InDelta(t, 1, report.Categories[category].Score, 0, category)
	}
}
