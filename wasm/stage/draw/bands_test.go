package draw_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/scene"
	"glassraft/wasm/shape"
)

// bandSentences returns what screen readers are told about the bands.
func bandSentences(s shape.Scene) (sentences []string) {
	for _, e := range scenetest.WithAttr(s, "data-testid", "band") {
		sentences = append(sentences, scenetest.Attr(e, "aria-label"))
	}
	return sentences
}

func TestABandSaysWhatItsMembersDid(t *testing.T) {
	t.Parallel()
	const joint = "add-nodes 2\npropose-conf-change 1 transition=explicit v4 v5 r2 r3\nstabilize\n"
	for _, row := range []struct {
		nodes                    int
		lines, caption, sentence string
		hasRim                   bool
	}{
		{
			5, "partition 1,2\npropose 1 set x 3\nstabilize\n",
			"stored x=3 / only 2 of 5", "S1 and S2 stored x=3 at index 3 (only 2 of 5).", false,
		},
		{
			3, "propose 1 set x 5\nprocess-ready 1\ndeliver-msgs 2\nprocess-ready 2\n",
			"stored x=5 / majority: 2 of 3 / not committed", "S1 and S2 stored x=5 at index 3 (majority: 2 of 3; not committed).", true,
		},
		{
			3, "partition 1,2\npropose 1 set x 5\nstabilize\n",
			"stored x=5 / majority: 2 of 3", "S1 and S2 stored x=5 at index 3 (majority: 2 of 3).", true,
		},
		{
			3, joint + "partition 1,4\npropose 1 set x 7\nstabilize\n",
			"stored x=7 / only 1 of 3 old voters / majority: 2 of 3 new voters",
			"S1 and S4 stored x=7 at index 4 (only 1 of 3 old voters; majority: 2 of 3 new voters).", false,
		},
		{
			3, "partition 1,2\npropose 1 set x 5\nstabilize\nheal\nrun until S3.commit = 3\nstabilize\n",
			"stored x=5 first / majority: 2 of 3", "S1 and S2 stored x=5 at index 3 (majority: 2 of 3).", true,
		},
		{3, "transfer-leadership from=1 to=2\n", "S1 hands over to S2", "S1 hands over to S2.", false},
	} {
		s := scene.Draw(scenetest.AfterScript(t, ledBy1(row.nodes)+row.lines))
		require.Equal(t, row.caption, scenetest.WordsIn(s, "band.0.caption"))
		require.Equal(t, []string{row.sentence}, bandSentences(s))
		require.Equal(t, row.hasRim, scenetest.Attr(scenetest.Elements(s)["band.0"], "class") == "node-band t1 majority", row.caption)
	}
}

func TestTheWitnessIsInBoth(t *testing.T) {
	t.Parallel()
	const lines = "partition 1,2\npropose 1 set x 5\nstabilize\npartition 2,3\ncampaign 2\nrun until S2.role = leader\n"
	s := scene.Draw(scenetest.AfterScript(t, ledBy1(3)+lines))
	require.Len(t, bandSentences(s), 2)
	require.Equal(t, "in both", scenetest.WordsIn(s, "tag.S2"))
	require.Contains(t, scenetest.Attr(scenetest.Elements(s)["node.2"], "aria-label"), "in both")
	require.NotContains(t, scenetest.Elements(s), "tag.S1")
}

func TestALessonShowsTheBandsOfItsText(t *testing.T) {
	t.Parallel()
	for link, want := range map[string]string{
		"figure-8-overwritten.7":    "stored x=5 / majority: 3 of 5 / not committed",
		"figure-8-overwritten.12":   "",
		"prevote.4":                 "",
		"prevote.2":                 "",
		"vote-not-on-disk.5":        "voted for S1 / majority: 2 of 3",
		"prevote.what-prevote-does": "voted for S1 / majority: 2 of 3",
		"acknowledged-too-early.4":  "",
	} {
		require.Equal(t, want, scenetest.WordsIn(scene.Draw(scenetest.LessonAt(t, link, labelSizes[2])), "band.0.caption"), link)
	}
}
