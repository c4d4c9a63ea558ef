package navigation_test

import (
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/internal/pagetest"
)

func TestAReloadKeepsTheRandomFaults(t *testing.T) {
	t.Parallel()
	const rough = "hostility rough for=3s seed=7"
	for name, row := range map[string]struct {
		link     string
		commands []string
	}{
		"while they run":          {"", []string{rough, "run for 500ms"}},
		"before the first one":    {"", []string{"run for 100ms", rough}},
		"at their end":            {"", []string{rough, "run for 3s"}},
		"after their end":         {"", []string{rough, "run for 4s"}},
		"just turned off":         {"", []string{rough, "run for 500ms", "hostility calm"}},
		"just changed":            {"", []string{rough, "run for 500ms", "hostility cruel for=1s keep-links=true"}},
		"with snapshots":          {"", []string{"hostility calm compact-after=1"}},
		"on a branch of a lesson": {"lesson.first-election.2", []string{rough, "run for 500ms"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			x := pagetest.NewBrowser().Open(t, "", row.link)
			for _, command := range append([]string{"run for 1ms"}, row.commands...) {
				require.NoError(t, x.Do(command))
			}
			reloaded := x.Reload()
			require.NotContains(t, reloaded.Notices.Current.Text, "faults")
			require.NoError(t, x.Do("run for 2s"))
			require.NoError(t, reloaded.Do("run for 2s"))
			require.Equal(t, x.TraceHash(), reloaded.TraceHash())
		})
	}
}

// Release 1.7 stored only a flag beside the run, whose events have the settings.
func TestTheStoredFormsOfRandomFaultsOpen(t *testing.T) {
	t.Parallel()
	for _, field := range []string{
		`"faults":true`,
		`"schedule":{"Weather":{"Hostility":2,"Seed":7,"Until":3000000,"KeepsLinks":false},"CompactAfter":0,"NoClients":false}`,
	} {
		b := pagetest.NewBrowser()
		x := b.Open(t, "", "")
		require.NoError(t, x.Do("hostility rough for=3s seed=7"))
		require.NoError(t, x.Do("run for 500ms"))
		x.Close()
		stored := regexp.MustCompile(`"schedule":\{.*?\}.*?\}`)
		require.Regexp(t, stored, b.Runs[x.Run])
		b.Runs[x.Run] = stored.ReplaceAllString(b.Runs[x.Run], field)
		require.Equal(t, x.Session.Weather(), b.Open(t, x.Run, "").Session.Weather(), field)
	}
}
