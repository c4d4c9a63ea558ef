package scene_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/scene"
)

// While a sentence is on the page, everything that it is about has an outline.
func TestWhatASentenceSpeaksOfIsMarked(t *testing.T) {
	t.Parallel()
	const cluster = "glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\npropose 1 set x 5\nprocess-ready 1\n"
	for _, row := range []struct {
		name, say string
		want      []string // the keys that begin with log, node or msg
	}{
		{"a node and its newest entry", "S1 appends it.\nexpect S1.last = 2 and S1.commit = 1", []string{"log.1.2", "node.1.halo"}},
		{"the entry up to which a node has committed", "Only the first is committed.\nexpect S1.commit = 1", []string{"log.1.1", "node.1.halo"}},
		{"a term", "S2 is in term {S2.term}.", []string{"node.2.halo", "node.2.term"}},
		{"a node that the run names", "{leader} leads.", []string{"node.1.halo"}},
		{"messages", "S1 sends it to both.\nexpect in-flight(MsgApp) = 2", []string{"msg", "msg"}},
		{"messages, where the sentence has too many nodes", "They wait.\nexpect S1.last = 2 and S2.last = 1 and S3.last = 1 and in-flight(MsgApp) = 2", []string{"msg", "msg"}},
		{"nothing", "They all have the same term.\nexpect every.term = 1", nil},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			m := page(t, 1)
			require.NoError(t, m.Navigation.OpenFile("own.txt", []byte(cluster+"say "+row.say+"\n")))
			require.Empty(t, m.Lessons.Player().Slide().Errors)
			require.Equal(t, row.want, marked(m))
			require.NoError(t, m.Update(app.Act{ID: action.CloseScript}))
			require.Empty(t, marked(m))
		})
	}
}

// An expectation before a text is about what happened on the way, and the text may not mention that.
func TestEarlierExpectationsMarkNothing(t *testing.T) {
	t.Parallel()
	m := page(t, 1)
	require.NoError(t, m.Navigation.OpenFile("own.txt", []byte("glassraft 1\nadd-nodes 3 voters=(1,2,3)\nexpect S3.up\ncampaign 1\nsay S1 campaigns.\n")))
	require.Equal(t, []string{"node.1.halo"}, marked(m))
}

// marked returns the keys of everything that is marked. For a message, that is just "msg".
func marked(m *app.Model) []string {
	var keys []string
	for _, e := range scene.Draw(m).All() {
		class := strings.Fields(attr(e, "class"))
		if !slices.Contains(class, "named") && !slices.Contains(class, "halo") {
			continue
		}
		if strings.HasPrefix(e.Key, "msg.") {
			e.Key = "msg"
		}
		keys = append(keys, e.Key)
	}
	slices.Sort(keys)
	return keys
}
