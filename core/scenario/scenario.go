package scenario

import (
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/say"
	"glassraft/core/schedule"
	"glassraft/core/script"
)

// ErrGivenLogs is returned by Of for a run that starts from given logs.
var ErrGivenLogs = say.Error("a run that starts from given logs can’t be repeated, because its logs were built message by message, and another seed has other messages")

// These notes say how a scenario differs from the run.
const (
	noteMessages    say.Text = "Actions on single messages and ticks are left out, because each repeat has other messages and timeouts."
	noteClients     say.Text = "Three clients are added, because only clients can notice a write outage."
	noteOperations  say.Text = "The clients never stop."
	noteTornWrite   say.Text = "A crash with a torn write becomes a plain crash."
	noteRepairs     say.Text = "Your repairs of random faults are left out, because each repeat has other faults."
	noteFixedFaults say.Text = "This run doesn’t record which faults were random, so every repeat has the same fixed sequence of faults."
)

// Of returns the run up to an event as a script that works with other seeds and options. It also reports whether
// the user did anything after the first election.
//
// It rewrites the commands that reproduce the run exactly. Routine work becomes "run for", nodes become variables such
// as $leader, random faults lose their seed, and clients never stop. The comment before the first command says, in the
// reader's language, what was left out or added.
func Of(run *history.History, end history.EventID, watch func(*history.History) error) (text string, hasActions bool, err error) {
	w, err := NewWriter(run, end, watch)
	if err != nil {
		return "", false, err
	}
	if slices.ContainsFunc(w.line, func(id history.EventID) bool { return run.Origin(id).Actor == history.GivenLogs }) {
		return "", false, ErrGivenLogs
	}
	head := slices.Clone(w.Lines)
	if w.writeEventsTo(len(w.events)); w.err != nil {
		return "", false, w.err
	}
	s := scenario{run: run, names: map[core.NodeID]variable{}, randomFaults: map[fault]bool{}}
	s.note(say.Fill("Your run, up to {time}.", wholeMs(run.Time(end))))
	s.needsClients = !slices.ContainsFunc(w.events, func(e core.Event) bool { return e.Kind() == core.KindAddClients })
	if s.cluster, err = core.NewCluster(run.Config()); err != nil {
		return "", false, err
	}
	for _, c := range w.commands {
		events := w.line[s.cluster.Events():c.end]
		s.rewrite(c.action, events)
		for _, id := range events {
			if err := s.follow(id); err != nil {
				return "", false, err
			}
		}
	}
	s.catchUp()
	s.shortenHostility()
	return strings.Join(slices.Concat(head, s.notes, s.lines), "\n") + "\n", s.hasActions, nil
}

// scenario writes the commands of a scenario.
type scenario struct {
	run          *history.History
	cluster      *core.Cluster // follows the user's run
	notes, lines []string
	written      core.Time // the time of the user's run that the lines have reached
	ranFor       core.Time // the sum of the "run for" lines
	waits        int       // the number of lines that let the cluster work, and so can change the roles
	founders     int       // the number of nodes at the first election; 0 until then
	needsClients bool
	hasActions   bool

	names map[core.NodeID]variable // see nodes.go
	picks [2]int                   // the number of variables for followers, and for leaders

	hostility    hostilityLine  // see faults.go
	randomFaults map[fault]bool // the random faults that are in place in the user's run
}

func wholeMs(t core.Time) core.Time { return t / core.Millisecond * core.Millisecond }

// note adds a sentence to the opening comment, unless it is there already.
func (s *scenario) note(sentence say.Text) {
	if line := "# " + say.Shown(sentence); !slices.Contains(s.notes, line) {
		s.notes = append(s.notes, line)
	}
}

func (s *scenario) write(line string) { s.lines = append(s.lines, line) }

// writeWait adds a line that lets the cluster work.
func (s *scenario) writeWait(line string) {
	s.write(line)
	s.waits++
}

// catchUp lets the time pass that has passed in the user's run.
func (s *scenario) catchUp() {
	if length := wholeMs(s.cluster.Now() - s.written); length > 0 {
		s.writeWait(script.RunFor{Time: length}.String())
		s.written, s.ranFor = s.written+length, s.ranFor+length
	}
}

// follow does an event of the user's run. After the first election, it waits for a leader, however long that takes
// with another seed.
func (s *scenario) follow(id history.EventID) error {
	if _, err := s.cluster.Do(s.run.Event(id)); err != nil {
		return err
	}
	s.trackFault(id)
	if s.founders > 0 || !slices.ContainsFunc(s.cluster.Nodes(), (*core.Node).IsLeader) {
		return nil
	}
	s.founders, s.written = len(s.cluster.Nodes()), s.cluster.Now()
	s.awaitLeader()
	if s.needsClients {
		s.note(noteClients)
		s.write("add-clients 3")
	}
	return nil
}

// rewrite writes the general form of a command that is about to do some events.
func (s *scenario) rewrite(command script.Action, events []history.EventID) {
	switch c := command.(type) {
	case script.Stabilize:
		s.catchUp()
		s.writeWait(c.String())
	case script.DeliverMsgs:
		s.note(noteMessages)
	case script.SetWeather:
		s.rewriteHostility(c)
	case script.Do:
		s.rewriteEvent(events[0])
	}
}

func (s *scenario) rewriteEvent(id history.EventID) {
	e, actor := s.run.Event(id), s.run.Origin(id).Actor
	switch {
	case actor == history.Scheduler, actor == history.Faults:
	case core.MessageOf(e) != core.MsgID{}, e.Kind() == core.KindTick:
		// Release 1.6 didn't mark the silent ticks that only bring a node's clock up to date.
		isCatchingUp := actor == history.Unknown && s.run.Silent(id)
		if next, _ := schedule.Next(s.cluster); e != next && !isCatchingUp {
			s.note(noteMessages)
		}
	case schedule.IsRoutine(e):
	case actor != history.Unknown && s.repairsRandomFault(e):
		s.note(noteRepairs)
	default:
		if _, isFault := faultOf(e); isFault && actor == history.Unknown {
			s.note(noteFixedFaults)
		}
		s.hasActions = s.hasActions || s.founders > 0
		s.catchUp()
		s.write(s.withVariables(s.generalise(e)))
	}
}

// generalise removes from an event what depends on the seed or on the number of nodes.
func (s *scenario) generalise(event core.Event) core.Event {
	switch e := event.(type) {
	case core.AddClients:
		if e.Options.Operations != 0 {
			s.note(noteOperations)
		}
		e.Options.Operations = 0
		return e
	case core.Crash:
		if e.How == core.CrashTorn { // No write may be under way.
			s.note(noteTornWrite)
			return core.Crash{Node: e.Node}
		}
	case core.SetLink:
		e.ByWeather = false
		return e
	case core.Partition:
		if len(e.Groups) > 1 && len(slices.Concat(e.Groups...)) == len(s.cluster.Nodes()) {
			bySize := slices.SortedStableFunc(slices.Values(e.Groups), func(a, b []core.NodeID) int { return len(a) - len(b) })
			return core.Partition{Groups: bySize[:len(bySize)-1]} // The nodes that aren't listed form the largest group.
		}
	case core.PowerCut:
		s.forgetRoles()
	}
	return event
}
