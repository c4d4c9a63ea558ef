package truth_test

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/fsm"
	"glassraft/wasm/app"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/picture/requests"
	"glassraft/wasm/ui"
	"glassraft/wasm/vdom"
)

type judge struct {
	t                   *testing.T
	isStorage, byEvents bool
	effects             core.Effects // since the last picture
	twin                *core.Cluster
	safe                bool
	applies             map[[3]uint64]core.Applied // by node (0: any), index and term
	refused             []core.NodeID              // whose machine has refused an entry in this step
	handles             map[core.HandleID]*core.Handle
	ribbonEnds          int // how many ends of pieces have been checked
	drawn               map[string]vdom.Element
}

func (j *judge) follow(events []core.Event) {
	j.refused, j.effects = nil, nil
	for _, e := range events {
		effects, err := j.twin.Do(e)
		require.NoError(j.t, err)
		j.effects = append(j.effects, effects...)
		for _, fx := range effects {
			if a, is := fx.(core.Applied); is && a.Err != nil {
				j.refused = append(j.refused, a.Node)
			} else if is {
				j.applies[[3]uint64{uint64(a.Node), a.Entry.GetIndex(), a.Entry.GetTerm()}] = a
				j.applies[[3]uint64{0, a.Entry.GetIndex(), a.Entry.GetTerm()}] = core.Applied{}
			}
		}
		for _, n := range j.twin.Nodes() {
			if !n.Up() && !n.Options().DurableMachine {
				maps.DeleteFunc(j.applies, func(_ [3]uint64, a core.Applied) bool { return a.Node == n.ID() })
			}
			if h := n.Asked(); h != nil {
				j.handles[h.ID] = h
			}
		}
	}
}

func (j *judge) label(key string) string { return scenetest.Attr(j.drawn[key], "aria-label") }
func (j *judge) is(key, class string) bool {
	return slices.Contains(strings.Fields(scenetest.Attr(j.drawn[key], "class")), class)
}
func (j *judge) check(kind, key string, right bool) {
	if !right {
		j.t.Fatalf("%s: %s is %q at event %d, %q", kind, key, j.label(key), j.twin.Events(), j.drawn["headline.stop"].Text)
	}
}

var judged = regexp.MustCompile(`^(log|node|chip|headline|inspect)`)
var digits, rowPart = regexp.MustCompile(`\d+`), regexp.MustCompile(`^log\.(\d+)\.(|ribbon\.|lost\.|replaced\.)\d+$`)

func numbers(text string) (list []uint64) {
	for _, word := range digits.FindAllString(text, 5) {
		n, _ := strconv.ParseUint(word, 10, 64)
		list = append(list, n)
	}
	return list
}

// read keeps a scene's elements, and returns the matches of rowPart.
func (j *judge) read(s vdom.Scene) (parts [][]string) {
	j.drawn = map[string]vdom.Element{}
	for _, g := range s {
		if !judged.MatchString(g.Key()) {
			continue
		}
		for _, e := range g.Elements {
			j.drawn[e.Key] = e
			if part := rowPart.FindStringSubmatch(e.Key); part != nil && !j.is(e.Key, "merged") { // A merged entry is invisible.
				parts = append(parts, part)
			}
		}
	}
	return parts
}

func (j *judge) look(m *app.Model, s vdom.Scene) {
	parts := j.read(s)
	scale := j.readScale()
	var nodes []node
	var leader node
	for _, n := range j.twin.Nodes() {
		o := inspect(n)
		nodes = append(nodes, o)
		if o.status.RaftState == raft.StateLeader && o.status.GetTerm() > leader.status.GetTerm() {
			leader = o
		}
	}
	committed, shown := map[uint64]string{}, map[[2]uint64]bool{}
	for _, part := range parts {
		key, id := part[0], numbers(part[1])[0]
		o, label := nodes[id-1], j.label(key)
		at, isRange := numbers(label), strings.Contains(label, "–")
		switch index := at[0]; part[2] {
		case "":
			j.cell(key, o, leader, index, at[1])
			shown[[2]uint64{id, index}] = true
			if what, _, _ := strings.Cut(label, " · "); j.safe && !j.is(key, "uncommitted") {
				j.check("one committed entry per index", key, committed[index] == "" || committed[index] == what)
				committed[index] = what
			}
		case "ribbon.":
			first, last := j.stretch(key, o, leader, scale)
			for i := first; i <= last; i++ {
				shown[[2]uint64{id, i}] = true
			}
		case "replaced.":
			j.check("only on disk", key, (isRange || o.disk[index].GetTerm() == at[1]) && !same(o.disk[index], o.log[index]))
			j.check("disk line's shading", key, j.is(key+".entry", "committed") == (index <= o.hard.GetCommit()))
		case "lost.":
			if !isRange { // Neither the log nor the snapshot may hold it.
				_, applied := j.applies[[3]uint64{0, index, at[1]}]
				j.check("deleted", key, o.log[index].GetTerm() != at[1] && !(j.safe && applied && index <= o.snapshot.GetMetadata().GetIndex()))
			}
		}
	}
	for _, o := range nodes {
		j.row(o, nodes)
		j.snapshots(o)
		j.snapshotEnds(o, scale)
		if j.isStorage {
			j.hardState(o)
			j.tags(o, m.Session.Situation() != nil)
		}
		for index := range o.log {
			j.check("no entry is missing", fmt.Sprintf("log.%d.%d", o.ID(), index), shown[[2]uint64{uint64(o.ID()), index}])
		}
	}
	for _, id := range j.refused {
		headline := j.drawn["headline.stop"].Text
		if j.hasReconfigured(id) { // A membership change doesn't go through the machine, so it may be applied among refused entries.
			headline = regexp.MustCompile(`appl\w+ “\w+ S\d+”`).ReplaceAllString(headline, "")
		}
		j.check("headline of a refused entry", "", !regexp.MustCompile(`(`+id.String()+`|followers)[^;]* appl`).MatchString(headline))
	}
	j.chips(m)
}

func (j *judge) hasReconfigured(id core.NodeID) bool {
	for _, fx := range j.effects {
		if change, is := fx.(core.MembershipChanged); is && change.Node == id {
			return true
		}
	}
	return false
}

func (j *judge) cell(key string, o, leader node, index, term uint64) {
	e, box := o.log[index], fmt.Sprintf("%s.%d", key, term)
	j.check("cell is in the log", key, e.GetTerm() == term)
	isRequest := e.GetType() == pb.EntryNormal && len(e.GetData()) > 0
	if e.GetType() == pb.EntryNormal {
		j.check("command", key, strings.Contains(j.label(key), ": "+ui.Either(isRequest, string(e.GetData()), "empty")+" · "))
	}
	j.check("committed", key, j.is(key, "uncommitted") == (index > o.commit))
	if _, drawn := j.drawn[box]; drawn {
		j.check("shading", key, j.is(box, "committed") == (index <= o.commit))
		j.check("stored", key, j.is(box, "unsaved") != (same(e, o.disk[index]) && o.pending == 0))
	} else {
		j.check("inside the state machine", key, j.isStorage && j.is(key, "applied"))
	}
	if digit, has := j.drawn[box+".digit"]; has {
		j.check("digit", key, digit.Text == fmt.Sprint(term))
		head := fmt.Sprint("log.index.", index)
		j.check("digit is under its index", key, j.drawn[head+".text"].Text == fmt.Sprint(index))
	}
	covered := index <= o.snapshot.GetMetadata().GetIndex()
	j.check("in the snapshot", key, j.is(key, "covered") == covered)
	isPassed, isSkipped := index <= uint64(o.Applied()), strings.Contains(j.label(key), ", skipped")
	j.check("applied index", key, (j.is(key, "applied") || isSkipped) == isPassed)
	if a, got := j.applies[[3]uint64{uint64(o.ID()), index, term}]; isRequest && isPassed && !covered {
		j.check("applied by the machine", key, j.is(key, "applied") == got)
		j.check("skipped", key, isSkipped == (!got || a.SkippedBySequence > 0))
	}
	if _, drawn := j.drawn[box+".saved"]; drawn {
		j.check("disk line's shading", key, j.is(box+".saved", "committed") == (index <= o.hard.GetCommit()))
	}
	if theirs := leader.log[index]; theirs != nil && term <= leader.status.GetTerm() {
		j.check("conflict", key, j.is(key, "conflict") != same(e, theirs))
	}
}

func (j *judge) row(o node, nodes []node) {
	row, disc := fmt.Sprintf("log.%d", o.ID()), fmt.Sprintf("node.%d", o.ID())
	role, term := "down", o.hard.GetTerm()
	if o.Up() {
		role, term = [...]string{"follower", "candidate", "leader", "pre-candidate"}[o.status.RaftState], o.status.GetTerm()
		words := slices.DeleteFunc(strings.Split(j.label(row+".values"), ", "), func(s string) bool { return !strings.Contains(s, "=") })
		j.check("state box", row+".values", slices.EqualFunc(words, valuesOf(o.Machine().(*fsm.KV)), isClipOf))
	}
	j.check("role and term", disc, j.is(disc, role) && strings.TrimSpace(j.drawn[disc+".term"].Text) == fmt.Sprintf("term %d", term))
	ballot := func(h *pb.HardState) string {
		return fmt.Sprintf("term %d, %s", h.GetTerm(), ui.Either(h.GetVote() == 0, "not voted", fmt.Sprintf("voted S%d", h.GetVote())))
	}
	if key := row + ".disk"; j.isStorage {
		want := ui.Either(o.Up(), "in memory: "+ballot(o.status.HardState), "memory lost") + "; on disk: " + ballot(o.hard)
		j.check("term and vote, in memory and on disk", key, strings.HasPrefix(j.label(key), want))
		for index, e := range o.disk {
			if cell := fmt.Sprintf("%s.%d", row, index); o.Up() && j.label(fmt.Sprintf("log.index.%d.button", index)) != "" {
				_, saved := j.drawn[fmt.Sprintf("%s.%d.saved", cell, e.GetTerm())]
				j.check("disk line is complete", cell, saved || j.label(fmt.Sprintf("%s.replaced.%d", row, index)) != "")
			}
		}
	}
	if key := "log.progress." + o.ID().String(); j.label(key) != "" {
		at := numbers(j.label(key))
		p := nodes[at[0]-1].status.Progress[at[1]]
		j.check("match and next", key, p.Match == at[2] && p.Next == at[3])
	}
}

func isClipOf(shown, whole string) bool {
	start, clipped := strings.CutSuffix(shown, "…")
	return shown == whole || clipped && strings.HasPrefix(whole, start)
}

// chips asks the page only which request a chip stands for. Some attempt at that request must have the outcome shown.
func (j *judge) chips(m *app.Model) {
	chips := requests.Chips(&m.Session, requests.FocusOf(&m.Session, &m.Cards))
	for i := 1; j.label(fmt.Sprintf("chip.%d", i)) != ""; i++ {
		key, right := fmt.Sprintf("chip.%d", i), false
		news, answer := j.drawn[key+".2.news"].Text, strings.TrimSpace(j.drawn[key+".2.1"].Text)
		for _, c := range chips {
			if !strings.HasPrefix(j.label(key), c.Name(28)+" "+c.Place()) {
				continue
			}
			right = right || c.Client != 0 && answer == "" && news != "error" // A simulated client waits or gives up by itself.
			for id, h := range j.handles {
				switch r := h.Result(); {
				case right, id != c.Handle && (c.Retries == 0 || h.Request != j.handles[c.Handle].Request):
				case news == "error":
					right = r.Outcome == core.Refused || r.Response.Status == fsm.StatusError
				case news == "no reply":
					right = r.Outcome != core.Answered
				case answer == "":
					right = r.Outcome == core.Pending
				default:
					right = r.Outcome == core.Answered && (isClipOf(answer, r.Response.String()) || isClipOf(answer, h.Request+"="+r.Response.Value))
				}
			}
		}
		j.check("request's outcome", key, right)
	}
}
