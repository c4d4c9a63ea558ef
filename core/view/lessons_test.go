package view_test

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/internal/coretest"
	"glassraft/core/script"
	"glassraft/core/view"
)

// stage is a cluster for a test, together with the explanations of its events.
type stage struct {
	*coretest.World
	before  *view.Frame // the frame before the next event
	said    strings.Builder
	done    core.Event // the last event
	last    view.Explanation
	sources bool // said includes the sources
	count   int  // number of events that were not silent
}

func newStage(t require.TestingT, config core.Config) *stage {
	s := &stage{World: coretest.New(t, config)}
	s.before = s.frame()
	s.Observe = s.explain
	return s
}

// instant returns the default configuration, but with a network that takes no
// time.
func instant() core.Config {
	config := core.Defaults()
	config.Link = core.Link{}
	return config
}

// explain explains an event, and adds the sentence to said unless the event is
// silent.
func (s *stage) explain(e core.Event, effects core.Effects) {
	after := s.frame()
	s.done, s.last = e, view.Explain(e, effects, s.before, after)
	s.before = after
	require.NotEmpty(s.T, s.last.Sentence)
	if !core.Silent(e, effects) {
		s.count++
		fmt.Fprintf(&s.said, "%v\n  %s\n", e, s.last.Sentence)
		if s.sources && s.last.Source != "" {
			fmt.Fprintf(&s.said, "  (%s)\n", s.last.Source)
		}
	}
}

// line runs a line of a lesson, which is a line of a script or one of the
// commands below.
func (s *stage) line(text string) {
	verb, rest, _ := strings.Cut(text, " ")
	switch verb {
	case "run": // N: the next N events in order of time; silent ones do not count
		n, err := strconv.Atoi(rest)
		require.NoError(s.T, err)
		for until := s.count + n; s.count < until; {
			require.True(s.T, s.Next(), "nothing happens any more")
		}
	case "settle": // do everything that happens without a tick
		s.Settle()
	case "hush": // settle, but explain nothing
		said := s.said.String()
		s.Settle()
		s.said.Reset()
		s.said.WriteString(said)
	case "arrive", "twice", "lose", "keep", "free": // TYPE FROM TO: act on the first such message in flight
		words := strings.Fields(rest)
		m := s.message(words[0], words[1], words[2])
		s.Do(map[string]core.Event{
			"arrive": core.Deliver{Msg: m}, "twice": core.Duplicate{Msg: m}, "lose": core.Drop{Msg: m},
			"keep": core.Hold{Msg: m}, "free": core.Release{Msg: m},
		}[verb])
	case "isolate", "rejoin": // make run and settle drop a node's messages, or stop that
		id, err := strconv.Atoi(rest)
		require.NoError(s.T, err)
		s.Cut[core.NodeID(id)] = verb == "isolate"
	default:
		e, err := script.ParseLine(text)
		require.NoError(s.T, err)
		s.Do(e)
	}
}

func (s *stage) lines(texts ...string) {
	for _, text := range texts {
		s.line(text)
	}
}

// message returns the id of the first message in flight with this type, sender
// and receiver.
func (s *stage) message(kind, from, to string) core.MsgID {
	for _, m := range s.C.InFlight() {
		if m.Raft.GetType().String() == kind && m.From().String() == "S"+from && m.To().String() == "S"+to {
			return m.ID
		}
	}
	require.Failf(s.T, "no such message", "%s from S%s to S%s in %v", kind, from, to, s.frame().Messages)
	return core.MsgID{}
}

func (s *stage) frame() *view.Frame { return view.Capture(s.C) }

func (s *stage) node(id core.NodeID) *view.Node {
	n, ok := s.frame().Node(id)
	require.True(s.T, ok)
	return n
}

// led returns a stage with the given number of voters, on which S1 leads term 1
// and nothing is pending.
func led(t require.TestingT, nodes int, options string) *stage {
	s := newStage(t, instant())
	ids := make([]string, nodes)
	for i := range ids {
		ids[i] = strconv.Itoa(i + 1)
	}
	s.lines(fmt.Sprintf("add-nodes %d voters=(%s) %s", nodes, strings.Join(ids, ","), options), "campaign 1", "settle")
	require.Equal(t, "leader", s.node(1).Role)
	return s
}

// TestLessons plays the files in testdata/lessons, which hold script lines and
// the sentence for each event.
func TestLessons(t *testing.T) {
	t.Parallel()
	datadriven.Walk(t, "testdata/lessons", func(t *testing.T, path string) {
		s := newStage(t, instant())
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			s.T = t
			s.said.Reset()
			switch d.Cmd {
			case "config": // replaces the configuration that instant returns
				f, err := script.Parse("glassraft 1\nconfig " + d.Input)
				require.NoError(t, err)
				s = newStage(t, f.Config)
				return "ok\n"
			case "before": // the lines before the lesson, which are not explained
				s.lines(strings.Split(d.Input, "\n")...)
				return "ok\n"
			case "show": // with the argument "sources", each sentence is followed by its source
				s.sources = d.HasArg("sources")
				s.lines(strings.Split(d.Input, "\n")...)
				return s.said.String()
			}
			d.Fatalf(t, "unknown directive %q (expected config, before, show)", d.Cmd)
			return ""
		})
	})
}
