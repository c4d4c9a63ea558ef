package machine

import (
	"bytes"
	"fmt"
	"slices"
	"strconv"

	"glassraft/core"
	"glassraft/core/internal/session"
	"glassraft/core/internal/stack"
	"glassraft/fsm"
)

// After each request, the reference takes a snapshot, and two new twins restore it: an empty machine, and a machine
// that is one request behind. The twins then get the following requests, and must answer them as the nodes do.
//
// Different answers prove a fault, and so do different values of LastApplied or Spec.State. Different snapshots don't,
// because they may contain a timestamp, a node's own statistics, or a map in random order. keepsLeftovers handles the
// one exception.

// twinRequestsMax is the number of requests after which a twin is dropped. This limit keeps the work linear in the
// length of a run.
const twinRequestsMax = 16

// twin is a machine that has restored a snapshot of the reference.
type twin struct {
	machine       fsm.StateMachine
	position      int        // the number of requests in the snapshot
	index         core.Index // the snapshot's index
	appliedBefore core.Index // the machine's applied index before the restore; 0 for a new machine
}

// differs returns a finding about the twin. format and args describe what the twin did wrong.
func (t twin) differs(format string, args ...any) finding {
	what := fmt.Sprintf(format, args...)
	if t.appliedBefore == 0 {
		return newFinding(FaultSnapshot, stateLost, "a new machine restores the snapshot of index %d, and %s.", t.index, what)
	}
	return newFinding(FaultRestore, stateKept, "a machine at index %d restores the snapshot of index %d, and %s.", t.appliedBefore, t.index, what)
}

// experiment gives the last request of the log to the reference and the twins, and adds two twins.
func (m *Checker) experiment() finding {
	position := len(m.log)
	request := &m.log[position-1]
	if m.reference == nil {
		m.reference = m.replay(position - 1)
	}
	want := answer{response: request.response}
	if got := applyTo(m.reference, *request); got != want {
		return newFinding(FaultSnapshot, stateChanged, "a machine that applied every entry, and took a snapshot after each, answers %q at index %d with %v, but a node answered %v.",
			request.text, request.index, got, want)
	}
	isRetired := func(t twin) bool { return t.position+twinRequestsMax < position }
	var behind fsm.StateMachine // has applied all requests but the last
	if len(m.twins) > 0 && isRetired(m.twins[0]) {
		behind = m.twins[0].machine
	}
	m.twins = slices.DeleteFunc(m.twins, isRetired)
	for _, t := range m.twins {
		if got := applyTo(t.machine, *request); got != want {
			return t.differs("answers %q at index %d with %v, but a machine that applied every entry answers %v", request.text, request.index, got, want)
		}
	}
	request.state, request.snapshot = m.stateHash(m.reference), snapshotOf(m.reference)
	if position > 1 {
		m.log[position-2].snapshot = nil
	}
	if request.snapshot == nil { // Snapshot failed; the simulator reports the failure when a node needs a snapshot
		m.uncompared = m.uncompared || m.State == nil
		return finding{}
	}
	m.hasSnapshotted = true
	if f := m.addTwin(m.Create(), 0); f.fault != NoFault || position == 1 {
		return f
	}
	if behind == nil {
		behind = m.replay(position - 1)
	}
	return m.addTwin(behind, m.log[position-2].index)
}

// addTwin restores the latest snapshot on a machine that has applied the log up to the index appliedBefore, and
// compares the result with the reference.
func (m *Checker) addTwin(machine fsm.StateMachine, appliedBefore core.Index) finding {
	last := m.log[len(m.log)-1]
	t := twin{machine: machine, position: len(m.log), index: last.index, appliedBefore: appliedBefore}
	if err := restoreOn(machine, last.snapshot); err != nil {
		return t.differs("fails with %q", err)
	}
	if got, want := machine.LastApplied(), m.reference.LastApplied(); got != want {
		return t.differs("has LastApplied %d, but the machine that took the snapshot has %d", got, want)
	}
	m.twins = append(m.twins, t)
	switch {
	case m.stateHash(machine) == last.state:
	case m.State != nil:
		got, want := quoteDifference(m.State(machine), m.State(m.reference))
		return t.differs(StatePhrase+" %s, but the machine that took the snapshot has %s", got, want)
	case appliedBefore != 0 && len(snapshotOf(machine)) > len(last.snapshot):
		if got, want, keeps := m.keepsLeftovers(); keeps {
			got, want = quoteDifference(got, want)
			return t.differs("still holds what %q removed: its own snapshot is %s, but it restored %s", last.text, got, want)
		}
		fallthrough
	default:
		m.snapshotsDiffer = true
	}
	return finding{}
}

// keepsLeftovers reports whether the snapshots alone prove that Restore merges into the old state, and so keeps data
// that the last request removed. If so, want is the snapshot that a machine restored, and got is that machine's own
// snapshot afterwards. All of these conditions must hold:
//
//   - A new machine that restores the snapshot produces exactly the same bytes. So snapshots contain no per-node data.
//   - A machine that is one request behind produces a longer snapshot after the restore. So the difference is not just
//     one of order.
//   - After that machine and the original both apply the last request again, their snapshots are equal. So the extra
//     bytes are what the request removes, and not a record of the restore.
//   - Every repetition produces the same bytes. So they don't depend on a clock or on a map's iteration order.
func (m *Checker) keepsLeftovers() (got, want string, keeps bool) {
	const repetitions = 200 // a small Go map iterates in the same order seven times out of eight
	again := m.log[len(m.log)-1]
	again.index++
	if s, command := session.Cut(again.text); s.Client != "" {
		s.Sequence++
		again.text = s.Request(command)
	}
	for i := range repetitions {
		original, fresh, behind := m.replay(len(m.log)), m.Create(), m.replay(len(m.log)-1)
		snapshot := snapshotOf(original)
		if snapshot == nil || restoreOn(fresh, snapshot) != nil || restoreOn(behind, snapshot) != nil {
			return "", "", false
		}
		merged := snapshotOf(behind)
		varies := i > 0 && (got != string(merged) || want != string(snapshot))
		if !bytes.Equal(snapshotOf(fresh), snapshot) || len(merged) <= len(snapshot) || varies {
			return "", "", false
		}
		got, want = string(merged), string(snapshot)
		applyTo(original, again)
		applyTo(behind, again)
		if after := snapshotOf(original); after == nil || !bytes.Equal(after, snapshotOf(behind)) {
			return "", "", false
		}
	}
	return got, want, true
}

// getter is a machine that answers reads through ReadIndex; see core.Node.Get.
type getter interface {
	Get(key string) (string, bool)
}

// compareReads reads a key on the reference and on the twins.
func (m *Checker) compareReads(key string) finding {
	for _, t := range m.twins {
		if got, want := readFrom(t.machine, key), readFrom(m.reference, key); got != want {
			return t.differs("answers a read of %s at index %d with %v, but a machine that applied every entry answers %v", key, m.log[len(m.log)-1].index, got, want)
		}
	}
	return finding{}
}

// determinismReplays is the number of replays that must agree before a machine is considered deterministic.
const determinismReplays = 100

// checkDeterminism replays the log on the given number of new machines, and compares each with the first. If the latest
// input is a read, it also compares their answers to that read.
func (m *Checker) checkDeterminism(replays int) finding {
	disagree := func(format string, args ...any) finding {
		return newFinding(FaultNotDeterministic, notDeterministic, "two new machines apply the same entries, and "+format, args...)
	}
	answers, states := make([]answer, len(m.log)), make([]string, len(m.log))
	var read answer
	for replay := range replays {
		machine := m.Create()
		for i, request := range m.log {
			got, state := applyTo(machine, request), ""
			if m.State != nil && got.failure == "" {
				state = m.State(machine)
			}
			switch {
			case replay == 0:
				answers[i], states[i] = got, state
			case got != answers[i]:
				return disagree("one answers %q at index %d with %v, the other with %v.", request.text, request.index, answers[i], got)
			case state != states[i]:
				one, other := quoteDifference(states[i], state)
				return disagree("after %q at index %d, one "+StatePhrase+" %s, the other %s.", request.text, request.index, one, other)
			}
		}
		if last := len(m.inputs) - 1; last >= 0 && m.inputs[last].Read {
			got := readFrom(machine, m.inputs[last].Text)
			if replay > 0 && got != read {
				return disagree("one answers a read of %s with %v, the other with %v.", m.inputs[last].Text, read, got)
			}
			read = got
		}
	}
	return finding{}
}

// checkRepeatable repeats the experiments twice, if f blames Snapshot or Restore. Unless both repetitions fail at the
// same input, it returns a finding of nondeterminism, because randomness that is too rare for checkDeterminism to catch
// could have caused f. Otherwise it returns the zero finding.
func (m *Checker) checkRepeatable(f finding) finding {
	if f.fault != FaultSnapshot && f.fault != FaultRestore {
		return finding{}
	}
	if at := m.repeatExperiments(); at >= 0 && at == m.repeatExperiments() {
		return finding{}
	}
	return newFinding(FaultNotDeterministic, notDeterministic, "%s That doesn't happen every time, so the cause may be in Apply, Snapshot or Restore.", f.evidence)
}

// repeatExperiments does all experiments again on new machines. It returns the index of the first input at which one
// fails, or -1.
func (m *Checker) repeatExperiments() int {
	again := Checker{Spec: m.Spec}
	for i, input := range m.inputs {
		var f finding
		if input.Read {
			f = again.compareReads(input.Text)
		} else {
			again.log = append(again.log, m.log[len(again.log)])
			f = again.experiment()
		}
		if f.fault != NoFault {
			return i
		}
	}
	return -1
}

// replay returns a new machine that has applied the log up to a position.
func (m *Checker) replay(position int) fsm.StateMachine {
	machine := m.Create()
	for _, request := range m.log[:position] {
		applyTo(machine, request)
	}
	return machine
}

// answer is a machine's response, or the text of its error or panic.
type answer struct {
	response fsm.Response
	failure  string
}

// String quotes values but not statuses, so that the value "ok" can be told from the status ok.
func (a answer) String() string {
	switch r := a.response; {
	case a.failure != "":
		return "the failure " + strconv.Quote(a.failure)
	case r.Status == fsm.StatusValue:
		return strconv.Quote(r.Value)
	case r.Value == "":
		return r.Status.String()
	default:
		return r.Status.String() + ": " + strconv.Quote(r.Value)
	}
}

func applyTo(machine fsm.StateMachine, request appliedRequest) (a answer) {
	err := catchPanic(func() (err error) {
		a.response, err = machine.Apply(uint64(request.index), []byte(request.text))
		return err
	})
	if err != nil {
		return answer{failure: err.Error()}
	}
	return a
}

func readFrom(machine fsm.StateMachine, key string) answer {
	response := fsm.Response{Status: fsm.StatusNotFound}
	err := catchPanic(func() error {
		if g, is := machine.(getter); is {
			if value, has := g.Get(key); has {
				response = fsm.Response{Status: fsm.StatusValue, Value: value}
			}
		}
		return nil
	})
	if err != nil {
		return answer{failure: err.Error()}
	}
	return answer{response: response}
}

// snapshotOf returns a copy of a machine's snapshot, or nil if the machine fails.
func snapshotOf(machine fsm.StateMachine) []byte {
	var snapshot []byte
	err := catchPanic(func() (err error) {
		snapshot, err = machine.Snapshot()
		return err
	})
	if err != nil {
		return nil
	}
	return append([]byte{}, snapshot...)
}

func restoreOn(machine fsm.StateMachine, snapshot []byte) error {
	return catchPanic(func() error { return machine.Restore(bytes.Clone(snapshot)) })
}

// catchPanic calls a method of a machine, and returns a panic as an error.
func catchPanic(method func() error) (err error) {
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("panic: %v (%s)", r, stack.OfMachine().Brief())
		}
	}()
	return method()
}

// quoteDifference quotes two strings. It cuts long ones down to the part around their first difference.
func quoteDifference(a, b string) (string, string) {
	const bytesMax, bytesBefore = 160, 40
	from := 0
	if max(len(a), len(b)) > bytesMax {
		for from < min(len(a), len(b)) && a[from] == b[from] {
			from++
		}
		from = max(from-bytesBefore, 0)
	}
	quote := func(text string) string {
		quoted := strconv.Quote(text[from:min(from+bytesMax, len(text))])
		if from > 0 {
			quoted = "..." + quoted
		}
		if from+bytesMax < len(text) {
			quoted += "..."
		}
		return quoted
	}
	return quote(a), quote(b)
}
