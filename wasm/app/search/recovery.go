package search

import (
	"fmt"
	"slices"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/history"
	"glassraft/core/recovery"
	"glassraft/core/say"
	"glassraft/core/say/english"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/notice"
)

func (m *Model) checker() *check.Checker { return m.session.History().Observer().(*check.Checker) }

// askRecovery shows in a notice whether the cluster would work again if the faults stopped, with a button that plays
// the recovery.
func (m *Model) askRecovery() {
	const question say.Text = "Will it recover?"
	m.session.Pause()
	r := recovery.Explain(m.session.History().Cluster(), m.checker())
	hasEvents := r.Winner != 0 || len(r.Repairs)+len(r.ShutDown()) > 0
	wasPlayed := r.Outcome != recovery.NotPromised || r.Seen != nil || hasEvents
	if r.IsUndecided() || !wasPlayed {
		m.notices.Answer(question, describeVerdict(r))
		return
	}
	text := say.Sentences(slices.Concat([]string{describeVerdict(r)}, describeFuture(r), describeWrites(r.Writes))...)
	m.notices.Answer(question, text, notice.NewButton("Show me", action.PlayQuiet, r.Healing.String()))
}

func describeVerdict(r recovery.Report) string {
	switch r.Outcome {
	case recovery.Works:
		return say.Text("Yes. Once the faults stopped, the cluster worked again.")
	case recovery.Slow:
		return say.Fill("Yes, but slowly: {reason}.", r.Reason)
	case recovery.NotPromised:
		return describeNoPromise(r)
	}
	return describeStuck(r, say.Fill("No: {reason}.", r.Reason))
}

// describeStuck appends the known etcd/raft bug, if there is one, to the text about a stuck cluster. If that bug only
// leaves earlier reads unanswered, it also replaces the text with one that says so.
func describeStuck(r recovery.Report, text string) string {
	switch {
	case r.Fault == "":
		return text
	case r.AbandonedReads > 0 && r.Healing == recovery.Majority:
		text = say.Count(r.AbandonedReads,
			"The cluster works, but {n} earlier read won’t be answered until another member is back.",
			"The cluster works, but {n} earlier reads won’t be answered until another member is back.")
	case r.AbandonedReads > 0:
		text = say.Count(r.AbandonedReads,
			"The cluster works, but {n} earlier read will never be answered.",
			"The cluster works, but {n} earlier reads will never be answered.")
	}
	return say.Sentences(text, say.Fill("This is a known bug in etcd/raft: “{fault}”.", r.Fault))
}

func describeNoPromise(r recovery.Report) string {
	if r.IsUndecided() {
		return say.Fill("The check can’t tell: {reason}.", r.Reason)
	}
	if r.DependsOnWinner() {
		return say.Fill("Nothing is promised while this removal is pending. {reason}.", say.Capitalise(r.Reason))
	}
	if len(r.ShutDown()) > 0 {
		return say.Fill("Not by itself: {reason}.", r.Reason)
	}
	text := say.Fill("Raft doesn’t promise recovery here: {reason}.", r.Reason)
	switch {
	case r.Seen == nil:
		return text
	case r.Seen.Outcome == recovery.Works:
		return say.Sentences(text, say.Text("The check tried anyway, and the cluster worked again."))
	}
	return say.Sentences(text, say.Fill("The check tried anyway: {reason}.", r.Seen.Reason))
}

// describeFuture returns sentences about what happened when the check continued a copy of the run.
func describeFuture(r recovery.Report) []string {
	sentences := []string{say.Text("The check played one possible future on a copy of your run.")}
	sentences = append(sentences, describeRepairs(r.Repairs)...)
	if len(r.Down) > 0 {
		sentences = append(sentences, say.Fill("{nodes} stayed down.", english.List(r.Down)))
	}
	if len(r.OutOfReach) > 0 {
		sentences = append(sentences, say.Fill("{nodes} stayed out of reach.", english.List(r.OutOfReach)))
	}
	if r.Winner == 0 {
		return append(sentences, say.Text("There was no change of leader while the check waited."))
	}
	return append(sentences, say.Fill("{node} won the next election.", r.Winner))
}

// describeRepairs returns one sentence that lists the repairs, or nil if there are none.
func describeRepairs(repairs []core.Event) []string {
	var restarted, resumed, others, list []string
	for _, e := range repairs {
		switch e := e.(type) {
		case core.Restart:
			restarted = append(restarted, e.Node.String())
		case core.Resume:
			resumed = append(resumed, e.Node.String())
		default:
			if text := describeRepair(e); !slices.Contains(others, text) {
				others = append(others, text)
			}
		}
	}
	if restarted != nil {
		list = append(list, say.Fill("restarted {nodes}", say.List(restarted)))
	}
	if resumed != nil {
		list = append(list, say.Fill("unfroze {nodes}", say.List(resumed)))
	}
	list = append(list, others...)
	if list == nil {
		return nil
	}
	// Translators: "It" is the check, and {repairs} is a list such as "restarted S1 and healed the links".
	return []string{say.Fill("It {repairs}.", say.List(list))}
}

func describeRepair(e core.Event) string {
	switch e.(type) {
	case core.SetDisk, core.AppendThread, core.ApplyThread:
		return say.Text("repaired the disks")
	case core.SetClock, core.SetTimeout:
		return say.Text("reset the clocks")
	case core.SetDistance:
		return say.Text("brought the far nodes back")
	case core.Deliver, core.Release:
		return say.Text("let delayed messages through")
	}
	return say.Text("healed the links")
}

// describeWrites returns sentences about what became of the user's pending writes.
func describeWrites(writes []recovery.Write) (sentences []string) {
	committed, lost := listWrites(writes, recovery.Committed), listWrites(writes, recovery.Lost)
	switch {
	case committed != "" && lost != "":
		sentences = append(sentences, say.Fill("Of your pending writes, the cluster committed {committed} and lost {lost}.", committed, lost))
	case committed != "":
		sentences = append(sentences, say.Fill("Of your pending writes, the cluster committed {committed}.", committed))
	case lost != "":
		sentences = append(sentences, say.Fill("Of your pending writes, the cluster lost {lost}.", lost))
	}
	if skipped := listWrites(writes, recovery.Skipped); skipped != "" {
		sentences = append(sentences, say.Fill("The cluster skipped {writes}, because the session had moved on.", skipped))
	}
	if open := listWrites(writes, recovery.Open); open != "" {
		sentences = append(sentences, say.Fill("The cluster still hadn’t answered {writes}.", open))
	}
	return sentences
}

// listWrites names the first few writes with the given fate, and counts the rest.
func listWrites(writes []recovery.Write, fate recovery.Fate) string {
	const namedMax = 3
	var list []string
	for _, w := range writes {
		if w.Fate == fate {
			list = append(list, fmt.Sprintf("“%.40s”", w.Request))
		}
	}
	if list == nil {
		return ""
	}
	if len(list) > namedMax {
		list = append(list[:namedMax-1], say.Fill("{count} more", len(list)-namedMax+1))
	}
	return say.List(list)
}

// playQuiet repairs the faults in the run itself, starting at the current event, and moves to where the cluster comes
// to rest. name is the name of a recovery.Healing; "" means recovery.All.
func (m *Model) playQuiet(name string) error {
	healing := recovery.All
	if name == recovery.Majority.String() {
		healing = recovery.Majority
	}
	m.session.Pause()
	settings, err := m.endRandomFaults()
	if err != nil {
		return err
	}
	h := m.session.History()
	first := h.Depth(h.At()) + 1
	run := history.Acting{History: h, Actor: history.Setup}
	return h.Try(func() error {
		v, err := recovery.Heal(run, m.checker(), healing)
		if err != nil {
			return err
		}
		if settings != nil && !slices.Equal(settings, linkSettings(h.Cluster())) {
			for _, e := range settings {
				if _, err := run.Do(e); err != nil {
					return err
				}
			}
		}
		if err := m.session.Seek(h.At()); err != nil {
			return err
		}
		beginning := notice.NewButton("Go to its beginning", action.GoToEvent, fmt.Sprint(first))
		switch v.Outcome {
		case recovery.Works:
			m.notices.Show("The faults have stopped, and the cluster works again.", beginning)
		case recovery.NotPromised:
			m.notices.Show(describeNoPromise(v), beginning)
		default: // Stuck, or Slow: a slow cluster hasn't recovered by the time Heal stops waiting.
			m.notices.Show(describeStuck(v, say.Fill("The cluster hasn’t recovered: {reason}.", v.Reason)), beginning)
		}
		return nil
	})
}
