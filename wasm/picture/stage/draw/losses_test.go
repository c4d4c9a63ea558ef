package draw_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/tools/suite"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/narration"
	"glassraft/wasm/scene"
)

// namedLosses returns the losses in a sentence, each like "append request to S2".
func namedLosses(sentence string) (losses []string) {
	_, list, _ := strings.Cut(sentence, "Lost on the way: ")
	kind := ""
	for _, word := range regexp.MustCompile(`(heartbeat|append request|vote request|request|answer)s? (to|from)|S\d|5 nodes`).FindAllStringSubmatch(list, -1) {
		switch {
		case word[1] != "":
			kind = word[1] + " " + word[2] + " "
		case word[0] == "5 nodes":
			losses = append(losses, kind+"S1", kind+"S2", kind+"S3", kind+"S4", kind+"S5")
		default:
			losses = append(losses, kind+word[0])
		}
	}
	return losses
}

func nameOfLoss(v *core.Message) string {
	switch kind := v.Raft.GetType(); {
	case strings.HasSuffix(kind.String(), "Resp"):
		return "answer from " + v.From().String()
	case kind == raftpb.MsgApp:
		return "append request to " + v.To().String()
	case kind == raftpb.MsgVote:
		return "vote request to " + v.To().String()
	case kind == raftpb.MsgHeartbeat:
		return "heartbeat to " + v.To().String()
	}
	return "request to " + v.To().String()
}

func TestAStopTellsWhatWasLostSinceTheStopBefore(t *testing.T) {
	t.Parallel()
	named, drawn := 0, 0
	for seed := range suite.Size(6, 40) {
		start := strings.Replace(ledBy1(3+2*(seed%2)), "seed=1", fmt.Sprint("seed=", seed), 1)
		m := pageAfter(t, start+fmt.Sprintf("link loss=%d%%\n", 20+10*(seed%4)))
		h := m.Session.History()
		replay, err := h.Cluster().Clone()
		require.NoError(t, err)
		done := m.Session.Frame.Event
		for press := range 40 {
			if press%12 == 0 || m.Session.Situation() != nil {
				pagetest.Press(t, m, action.Propose)
			} else {
				pagetest.Press(t, m, action.Next)
			}
			if !m.Session.IsAtStop() {
				continue
			}
			told := m.Session.Description()
			var happened, needed, links []string
			for _, e := range h.Events()[done:] {
				effects, err := replay.Do(e)
				require.NoError(t, err)
				for _, effect := range effects.Of(core.KindMessageLost) {
					v := effect.(core.MessageLost).Message
					happened = append(happened, nameOfLoss(v))
					links = append(links, fmt.Sprintf("lost.%v>%v", v.From(), v.To()))
					isMadeUpFor := slices.ContainsFunc(told.Marks.Causes, func(c narration.Cause) bool {
						return !c.Refused && c.Message.From == v.From() && c.Message.To == v.To()
					})
					if !isMadeUpFor && !strings.HasPrefix(v.Raft.GetType().String(), "MsgHeartbeat") {
						needed = append(needed, nameOfLoss(v))
					}
				}
			}
			done = m.Session.Frame.Event
			where := fmt.Sprintf("seed %d, event %d: %s", seed, done, told.Sentence)
			require.Subset(t, happened, namedLosses(told.Sentence), where)
			require.Subset(t, namedLosses(told.Sentence), needed, where)
			named += len(needed)
			for _, g := range scene.Draw(m) {
				if strings.HasPrefix(g.Key(), "lost.S") {
					require.Contains(t, links, g.Key(), where)
					drawn++
				}
			}
		}
	}
	require.Greater(t, min(named, drawn), 20)
}
