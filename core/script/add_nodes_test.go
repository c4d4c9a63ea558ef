package script_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/script"
)

// optionsOfLastNode plays a script, and returns the options of its last node.
func optionsOfLastNode(t *testing.T, f *script.File) string {
	t.Helper()
	r, err := script.NewRunner(f)
	require.NoError(t, err)
	require.Empty(t, r.Run().Differences)
	nodes := r.History().Cluster().Nodes()
	return nodes[len(nodes)-1].Options().String()
}

func TestOptionsOnAddNodesAddToTheConfigLine(t *testing.T) {
	t.Parallel()
	for commands, want := range map[string]struct{ today, in17 string }{
		"config prevote=true\nadd-nodes 1 checkquorum=true":                    {" prevote=true checkquorum=true", " checkquorum=true"},
		"config prevote=true inflight=3\nadd-nodes 1 prevote=false":            {" inflight=3", ""},
		"config without=one-vote\nadd-nodes 1 prevote=true":                    {" prevote=true without=one-vote", " prevote=true"},
		"config without=one-vote\nadd-nodes 1 without=none":                    {"", ""},
		"add-nodes 1 voters=(1)\nwith prevote=true\nadd-nodes 1 inflight=3":    {" prevote=true inflight=3", " inflight=3"},
		"add-nodes 1 voters=(1)\nwith prevote=true\nadd-nodes 1 prevote=false": {"", ""},
	} {
		for m, want := range map[script.Meanings]string{script.MeaningsToday: want.today, script.Meanings17: want.in17} {
			f, err := script.ParseAs(m, "glassraft 1\n"+commands)
			require.NoError(t, err)
			require.Equal(t, want, optionsOfLastNode(t, f), "%v: %s", m, commands)

			r, err := script.NewRunner(f)
			require.NoError(t, err)
			r.Run()
			h := r.History()
			written, err := script.FileOf(h.Config(), h.Events())
			require.NoError(t, err)
			require.Equal(t, want, optionsOfLastNode(t, written), "the run as a script:\n%s", written.Text())

			loaded, err := script.Load(script.Save(h), nil)
			require.NoError(t, err)
			require.Equal(t, h.Events(), loaded.Events())
		}
	}
}

func TestACommandOnItsOwnAddsToTheClustersOptions(t *testing.T) {
	t.Parallel()
	r := playThree(t, "prevote=true", "campaign 1")
	require.NoError(t, r.Do(parsed(t, "add-nodes 1 checkquorum=true")).Err)
	require.Equal(t, " prevote=true checkquorum=true", r.History().Cluster().Nodes()[3].Options().String())
}

func TestAnEventWithItsOwnOptionsKeepsThemInAScript(t *testing.T) {
	t.Parallel()
	f, err := script.Parse("glassraft 1\nconfig prevote=true\n")
	require.NoError(t, err)
	f.Commands = []script.Command{{Action: script.Do{Event: core.AddNodes{Count: 1, Options: new(core.BaseConfig().Options)}}}}
	again, err := script.Parse(f.String())
	require.NoError(t, err)
	require.Empty(t, optionsOfLastNode(t, again))
}
