package e2e_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app/session"
)

func TestSlowTheFirstSuggestionsMakeATour(t *testing.T) {
	t.Parallel()
	tour := []string{
		"agree", "agree", "leads without", "has missed x=2", "agree", "Nothing can be committed", "agree", "both think", "x=3 is stuck",
		"x=3 was overwritten", "agree", "leads without", "has missed x=4", "entries that are gone",
	}
	for _, nodes := range []int{3, 5} {
		for device, size := range map[string]func(*page){"desktop": viewport(1366, 768), "phone": viewport(390, 664)} {
			t.Run(fmt.Sprint(device, nodes), func(t *testing.T) {
				t.Parallel()
				p := openPage(t, size, frameClock(100))
				p.callText("load", fmt.Sprintf("glassraft 1\nconfig async-storage-writes=true\n%v\n", session.Voters(nodes)))
				p.SendKeys(t, "++++", 0) // too fast to wait at each stop
				p.press("play")
				for _, headline := range tour {
					p.WaitUntil(t, query(testID("suggestion.0"))+" !== null")
					require.Contains(t, p.text("stop-headline"), headline)
					p.press("suggestion.0")
				}
				p.waitText("suggestion.0", "Try a challenge")
				require.False(t, p.frame().Playing)
				p.openTab("story")
				require.Regexp(t, "(?s)done.*it was the leader.*was overwritten.*installed a snapshot", p.text("story"))
			})
		}
	}
}

func TestSlowTheFocusPassesToTheNextSuggestion(t *testing.T) {
	t.Parallel()
	p := openPage(t, frameClock(100))
	p.SendKeys(t, "++++", 0)
	p.press("play")
	first := query(testID("suggestion.0"))
	p.WaitUntil(t, first+" !== null")
	evaluate[bool](p, first+".focus(), true")
	p.key(" ")
	p.waitText("suggestion.0", "Crash S1")
	require.True(t, evaluate[bool](p, "document.activeElement === "+first))
}
