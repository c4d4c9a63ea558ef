package e2e_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app/session"
)

func TestSlowTheFirstSuggestionsMakeATour(t *testing.T) {
	t.Parallel()
	tour := []string{"agree", "agree", "leads without", "has missed x=2", "entries that are gone", "agree", "both think", "x=3 is stuck"}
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
				p.waitText("suggestion.0", "Send again")
				require.Equal(t, "x=3 was overwritten", p.text("stop-headline"))
				require.False(t, p.frame().Playing)
				p.openTab("story")
				require.Regexp(t, "(?s)done.*it was the leader.*installed a snapshot.*was overwritten", p.text("story"))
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
