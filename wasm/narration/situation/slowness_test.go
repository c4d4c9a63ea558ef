package situation_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
)

func doAll(t *testing.T, m *app.Model, lines string) {
	for line := range strings.SplitSeq(lines, "; ") {
		require.NoError(t, m.Do(line), line)
	}
}

func TestSlownessGetsNoFalseCause(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct {
		config, commands string
		want             []string // patterns for the situation, and for those after each first suggestion
		bars             int
	}{
		"a frozen leader": {
			commands: "distance 1 far; propose 1 set x 1; run for 1ms; pause 1; run for 2s; resume 1",
			want:     []string{`agree. The copies on S2 and S3 committed x=1. None of those nodes was far away at the time. \[`}, bars: 1,
		},
		"a slow disk beside a far node": {
			commands: "distance 3 far; disk 1 1%; propose 1 set x 1",
			want:     []string{`agree. The copies on S2 and S3 committed x=1. Of those, S3 was far away. \[`}, bars: 1,
		},
		"a write that is much slower": {
			commands: "propose 1 set x 1; run for 100ms; disk 3 3%; crash 2; propose 1 set x 2",
			want:     []string{`S2 has missed x=2`}, bars: 2,
		},
		"a read through the log": {commands: "distance 3 far; propose 1 set x 1; run for 200ms; propose 1 get x", want: []string{`committed x=1`}, bars: 1},
		"similar writes":         {commands: "propose 1 set x 1; run for 100ms; propose 1 set x 2", want: []string{`agree`}},
		"clients": {
			commands: "add-clients 8 operations=10 reads=25%; run for 5s",
			want:     []string{`agree. \d+ writes were answered at the leader: median 3\d ms.* through a follower: median 6\d ms`},
		},
		"clients before an outage": {
			commands: "add-clients 2 operations=5; run for 2s; power-cut",
			want:     []string{`^[^:]*committed[^:]*$`},
		},
		"earlier writes without a leader": {
			commands: "distance 3 far; propose 1 set x 1; run for 200ms; power-cut",
			want:     []string{`committed`},
		},
		"clients that give up": {
			config:   "election-tick=1000 election-tick-top=2000",
			commands: "link latency-min-us=260000 latency-max-us=280000; add-clients 1 operations=2 reads=0%; run for 30s",
			want:     []string{`unanswered. The clients gave up on 2 of 2 requests. Their timeout is 500 ms. \[`},
		},
		"a backlog": {
			commands: "disk 1 1%; disk 2 1%; disk 3 1%; power-cut; restart 1; restart 2; restart 3; run for 10s",
			want:     []string{`100 to 500 ms.*\[Reset the speeds\] \[Use longer`, `old speed[^[]*\[Wait`, `all three agree`},
		},
		"slow votes on slow links": {
			commands: "link latency-min-us=60000 latency-max-us=74000; disk 2 1%; disk 3 1%; crash 1",
			want:     []string{`takes 100 to 500 ms[^[(]*\[Reset the speeds\] \[Use longer`},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := &trial{Model: ledBy1(t, 3, 1, row.config), t: t, reached: map[string]int{}}
			doAll(t, r.Model, row.commands)
			for _, want := range row.want {
				require.Positive(t, pressNext(t, r.Model, 400))
				now := r.Session.Situation()
				r.check(now)
				require.Regexp(t, want, describe(now))
				require.Len(t, now.Writes, row.bars)
				pagetest.Click(t, r.Model, action.Suggestion, "0")
			}
		})
	}
}

func TestAWriteThatIsRepeatedAfterItsAnswerStartsANewTime(t *testing.T) {
	t.Parallel()
	m := ledBy1(t, 3, 1, "")
	doAll(t, m, "propose 1 @a/1 set x 1; run for 5s; distance 3 far; run for 1s")
	took := timeTo(t, m, core.Propose{Node: 1, Request: "@a/1 set x 1"}, isAnswer)
	writes := rest(t, m).Writes
	require.Equal(t, took, writes[len(writes)-1].Took)
}

func TestLongerTimeoutsCureSlowElections(t *testing.T) {
	t.Parallel()
	offered, cured := 0, 0
	for seed := range suite.Size(1, 10) {
		for i := range 8 {
			nodes, hasSlowDisks, isOneDown := 3+2*(i%2), i/2%2 == 0, i/4 == 0
			m := ledBy1(t, nodes, seed+1, "")
			if hasSlowDisks {
				pagetest.Click(t, m, action.SetDiskSpeed, "")
				for _, msg := range []app.Msg{app.Input{Field: "node", Text: "all"}, app.Input{Field: "speed", Text: "1%"}, app.Submit{}} {
					require.NoError(t, m.Update(msg))
				}
			} else {
				doAll(t, m, "link latency-min-us=200000 latency-max-us=250000")
			}
			doAll(t, m, "crash 1")
			if !isOneDown {
				doAll(t, m, "restart 1")
			}
			require.Positive(t, pressNext(t, m, 400))
			now := m.Session.Situation()
			if now.IsQuiet { // An election has succeeded.
				continue
			}
			require.Contains(t, describe(now), "] [Use longer timeouts]", "seed %d, case %d", seed, i)
			pagetest.Click(t, m, action.Suggestion, "1")
			require.Equal(t, hasSlowDisks, m.Session.Frame.Nodes[nodes-1].DiskSpeed != 0)
			require.Positive(t, pressNext(t, m, 400))
			require.NotRegexp(t, `No working leader.*Reset the speeds`, describe(m.Session.Situation()), "seed %d, case %d", seed, i)
			offered++
			if commitsAWrite(m, 1) && m.Do("crash leader") == nil && commitsAWrite(m, 2) {
				cured++
			}
		}
	}
	t.Logf("cured %d of %d", cured, offered)
	require.Positive(t, offered)
	require.GreaterOrEqual(t, 10*cured, 9*offered)
}

func commitsAWrite(m *app.Model, value int) bool {
	return m.Do("run until leader != none within 20s") == nil &&
		m.Do(fmt.Sprint("propose leader set x ", value)) == nil &&
		m.Do(fmt.Sprintf("run until leader.value(x) = %d within 5s", value)) == nil
}

func TestAnUnchangedValueIsNotStale(t *testing.T) {
	t.Parallel()
	m := pagetest.Leading(t)
	doAll(t, m, "partition 1; campaign 2; stabilize; read 1 x")
	require.NotContains(t, rest(t, m).Sentence, "stale")
}

func TestASuggestedNodeGetsTheMembersTimeouts(t *testing.T) {
	t.Parallel()
	m := ledBy1(t, 1, 1, "")
	doAll(t, m, "crash 1; restart 1 election-tick=900 election-tick-top=1800; run for 2s; propose-conf-change 1 v2; run for 1s; propose 1 set x 1")
	require.Equal(t, "Start S2", rest(t, m).Moves[0].Label)
	pagetest.Click(t, m, action.Suggestion, "0")
	require.Equal(t, 900, m.Session.History().Cluster().Nodes()[1].Options().ElectionTick)
}

func TestClientsThatHaveFinishedDoNotKeepTrying(t *testing.T) {
	t.Parallel()
	m := ledBy1(t, 3, 1, "")
	doAll(t, m, "crash 2; crash 3; add-clients 2 operations=3; run for 60s")
	now := rest(t, m)
	require.Contains(t, now.Sentence, "gave up on 6 of 6")
	require.NotContains(t, now.Sentence, "keep trying")
}
