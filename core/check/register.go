package check

import (
	"slices"
	"sort"
	"strings"

	"github.com/anishathalye/porcupine"

	"glassraft/core"
	"glassraft/fsm"
)

// register is porcupine's sequential specification of one key. It does what fsm.KV does to that
// key, and also keeps the search short if operations are in doubt.
//
// An operation in doubt takes effect at some time after its call, or never. To express that for porcupine, the history
// gets an endMarker after the last answer, and operations in doubt return after the marker. One that porcupine orders
// after the marker has no effect.
//
// Left alone, porcupine would try every subset of the operations in doubt, in every order and at every position. So the
// register rejects an order in which one of them takes effect uselessly, without helping to explain an answer. No
// solution is lost, because a valid order stays valid if its useless operations move after the marker. An operation in
// doubt is useless if
//
//   - it changes nothing;
//   - the value that it writes is unobserved: it is not a prefix of any value that an answer contains or a cas expects
//     (prefixes count because appends can extend the value); or
//   - before anything has read its value, it is followed by a set, or by another operation in doubt that does not read
//     the value.
//
// The register also treats all unobserved values as equal. Otherwise, porcupine would try ten overlapping writes in
// each of their 3,628,800 orders, although the order makes no difference.
type register struct {
	evidence
	observed []string // values that appear in an answer or that a cas expects, sorted
	exact    bool     // track values exactly, even those that appear in no answer

	initial registerValue // the value before the first operation
	// order is the order of the operations if isLinearizable has found one. nil stands for endMarker.
	order []*keyOperation

	appended strings.Builder // see concat

	stepsLeft int
	// These record what the search depended on, for newStall.
	reach      int64           // the latest call time among the operations that it tried
	unobserved map[string]bool // the values that it found to be unobserved; not recorded if nil

	// wildcard is an operation that may have any answer except those in excluded. If the
	// search finds an order, wildcardAnswer is the operation's answer in that order. wildcard
	// is nil except in possibleAnswers.
	wildcard       *keyOperation
	excluded       []core.Response
	wildcardAnswer core.Response
}

// evidence is what all operations on a key reveal together, apart from the observed values.
type evidence struct {
	sawNotFound bool // true if some answer is "not found"
	sawDelete   bool // true if a delete succeeded, which proves that the key existed
	hasAppends  bool // true if there are appends, whose results may depend on an earlier delete
	sawTooLong  bool // true if an append failed because the value was too long, so the lengths of values matter
	lengthMax   int  // length of the longest value that all writes together could make
}

// add records what an operation has revealed by a logical time, and appends the values that it observes to a list.
func (e *evidence) add(a *keyOperation, until int64, observed []string) []string {
	e.hasAppends = e.hasAppends || a.command.Verb == fsm.Append
	e.lengthMax += len(a.command.Value)
	if a.command.Verb == fsm.CAS { // the outcome of a cas reveals whether the key had the expected value
		observed = append(observed, a.command.Old)
	}
	if !a.answeredBy(until) {
		return observed
	}
	switch a.response.Status {
	case fsm.StatusValue, fsm.StatusDiffers:
		observed = append(observed, a.response.Value)
	case fsm.StatusNotFound:
		e.sawNotFound = true
	case fsm.StatusError:
		e.sawTooLong = e.sawTooLong || a.command.Verb == fsm.Append
	case fsm.StatusOK:
		e.sawDelete = e.sawDelete || a.command.Verb == fsm.Delete
	}
	return observed
}

func (e *evidence) mayBeTooLong() bool { return e.lengthMax > fsm.ValueBytesMax }

// registerValue is the state of a register.
type registerValue struct {
	text     string
	textHash uint64 // see extendHash
	found    bool
	unread   bool // true if an operation in doubt wrote the value, and nothing has read it since
	pastEnd  bool // true once endMarker has been applied
	// unobserved is true if no answer depends on the value (see register.isObserved). text is then empty.
	unobserved bool
	lastCall   int64 // call time of the previous operation, if it went from one unobserved value to another; see tryStep
}

func (v registerValue) hash() uint64 { return v.textHash ^ uint64(v.lastCall) }

// extendHash returns the hash of a text with a suffix, given the hash of the text alone. It is FNV-1a, except that the
// hash of "" is 0.
func extendHash(hash uint64, suffix string) uint64 {
	const prime = 1099511628211
	for i := range len(suffix) {
		hash = (hash ^ uint64(suffix[i])) * prime
	}
	return hash
}

// endMarker is a pseudo-operation after the last answer. Operations in doubt that come after it have no effect.
type endMarker struct{}

// newRegister returns the register for checking the operations against their answers up to a logical time.
func newRegister(keyOps []keyOperation, until int64, stepsMax int) *register {
	return newRegisterFrom(registerValue{}, keyOps, until, stepsMax)
}

// newRegisterFrom is like newRegister for a key that has a value before the first of the operations.
func newRegisterFrom(initial registerValue, keyOps []keyOperation, until int64, stepsMax int) *register {
	r := &register{initial: initial, evidence: evidence{lengthMax: len(initial.text)}, stepsLeft: stepsMax}
	for i := range keyOps {
		r.observed = r.add(&keyOps[i], until, r.observed)
	}
	r.sawTooLong = r.sawTooLong && r.mayBeTooLong() // otherwise the error came from fsm.Sessions
	slices.Sort(r.observed)
	return r
}

// answeredBy reports whether the operation had been answered at a logical time.
func (a *keyOperation) answeredBy(until int64) bool {
	return a.outcome == core.Answered && a.returned <= until
}

// isLinearizable reports whether the history up to a logical time is linearizable. decided is false if
// the search ran out of steps.
func (r *register) isLinearizable(keyOps []keyOperation, until int64) (ok, decided bool) {
	operations := r.operations(keyOps, until)
	clear(r.unobserved) // The search may never reach the writes whose values are in it so far.
	ok = porcupine.CheckOperations(porcupine.Model{
		Init: func() any { return searchState{value: r.initial} },
		Step: r.step,
		// Without a hash, porcupine's cache does a linear search through all states for the same set of operations.
		Hash: func(state any) uint64 { return state.(searchState).value.hash() },
	}, operations)
	return ok, ok || r.stepsLeft > 0
}

// searchState is porcupine's state: the register's value after a prefix of the order that is being tried.
type searchState struct {
	value registerValue
	done  int // length of the prefix
}

// operations returns the history up to a logical time in porcupine's form, without the
// operations that cannot matter.
func (r *register) operations(keyOps []keyOperation, until int64) []porcupine.Operation {
	var operations []porcupine.Operation
	hasInDoubt := false
	for i := range keyOps {
		a := &keyOps[i]
		switch {
		case a.call > until:
		case a.answeredBy(until):
			operations = append(operations, porcupine.Operation{
				ClientId: int(a.id.client), Input: a, Call: a.call, Output: a.response, Return: a.returned,
			})
		case a.command.Verb != fsm.Get && r.mayExplainAnswer(a.command):
			hasInDoubt = true
			operations = append(operations, porcupine.Operation{
				ClientId: int(a.id.client), Input: a, Call: a.call, Output: nil, Return: until + 3 + int64(i),
			})
		}
	}
	if hasInDoubt {
		operations = append(operations, porcupine.Operation{Input: endMarker{}, Call: until + 1, Return: until + 2})
	}
	return operations
}

// mayExplainAnswer reports whether a write in doubt could help to explain any answer.
func (r *register) mayExplainAnswer(c fsm.Command) bool {
	switch c.Verb {
	case fsm.Set:
		return r.isUseful(registerValue{}, registerValue{found: true, text: c.Value})
	case fsm.CAS:
		return r.isUseful(registerValue{found: true}, registerValue{found: true, text: c.Value})
	}
	return true
}

// step is porcupine.Model.Step. When no steps are left, it rejects everything, which ends the
// search without a decision.
//
// It also records the order. porcupine searches depth first, so the latest operation that was
// accepted at each position belongs to the order that it is trying.
func (r *register) step(state, input, output any) (bool, any) {
	if r.stepsLeft == 0 {
		return false, state
	}
	a, isOperation := input.(*keyOperation)
	if isOperation {
		r.reach = max(r.reach, a.call)
	}
	s := state.(searchState)
	ok, next := r.tryStep(s.value, input, output)
	if !ok {
		return false, state
	}
	r.stepsLeft--
	r.order = append(r.order[:s.done], a)
	return true, searchState{next, s.done + 1}
}

// tryStep applies an operation to a value, and reports whether the operation may come next in the order. If consecutive
// operations only replace one unobserved value by another, their order doesn't matter, so tryStep accepts them only in
// the order of their calls.
func (r *register) tryStep(v registerValue, input, output any) (bool, registerValue) {
	ok, next := r.apply(v, input, output)
	if !ok {
		return false, v
	}
	next = r.normalise(next)
	next.lastCall = 0
	if a, isOperation := input.(*keyOperation); isOperation && v.unobserved && next.unobserved && !v.pastEnd {
		ok = a.call > v.lastCall
		next.lastCall = a.call
	}
	return ok, next
}

// normalise drops the value's text if no answer depends on it, so that equivalent states compare as equal.
func (r *register) normalise(v registerValue) registerValue {
	keepsEveryText := r.exact || r.wildcard != nil || r.sawTooLong || r.mayBeTooLong()
	if !v.found || keepsEveryText || r.isObserved(v.text) {
		return v
	}
	return registerValue{found: true, unread: v.unread, pastEnd: v.pastEnd, unobserved: true}
}

// isObserved reports whether the text is a prefix of a value that appears in an answer or that a cas expects.
func (r *register) isObserved(text string) bool {
	at := sort.SearchStrings(r.observed, text)
	found := at < len(r.observed) && strings.HasPrefix(r.observed[at], text)
	if !found && r.unobserved != nil {
		r.unobserved[text] = true
	}
	return found
}

// apply applies an operation to a value, and reports whether the operation's recorded answer is
// possible for that value. See tryStep for the rules on the order of operations.
func (r *register) apply(v registerValue, input, output any) (bool, registerValue) {
	a, isOperation := input.(*keyOperation)
	switch {
	case !isOperation:
		v.unread, v.pastEnd = false, true
		return true, v
	case output == nil:
		return r.applyInDoubt(v, a.command)
	}
	answer, next := v.execute(a.command, &r.appended)
	next.unread = v.unread && a.command.Verb == fsm.Append && answer.Status == fsm.StatusOK
	recorded := output.(core.Response)
	switch {
	case a == r.wildcard:
		if slices.Contains(r.excluded, answer) {
			return false, v
		}
		r.wildcardAnswer = answer
		return true, next
	case recorded.Status == fsm.StatusError: // the command failed, or fsm.Sessions rejected the request
		v.unread = false
		return answer.Status == fsm.StatusError || a.session != sessionKey{}, v
	case v.unobserved && (a.command.Verb == fsm.Get || a.command.Verb == fsm.CAS):
		return false, v // the answer would contain the value, but no answer contains an unobserved value
	case v.unread && a.command.Verb == fsm.Set:
		return false, v
	}
	return answer == recorded, next
}

// applyInDoubt is like apply, for an operation that has no answer.
func (r *register) applyInDoubt(v registerValue, c fsm.Command) (bool, registerValue) {
	if v.pastEnd {
		return true, v
	}
	overwritesUnread := v.unread && (c.Verb == fsm.Set || c.Verb == fsm.Delete)
	swapsUnobserved := v.unobserved && c.Verb == fsm.CAS
	if overwritesUnread || swapsUnobserved {
		return false, v
	}
	_, next := v.execute(c, &r.appended)
	if next == v || !r.isUseful(v, next) {
		return false, v
	}
	next.unread = true
	return true, next
}

// isUseful reports whether an answer may depend on an operation in doubt that changes the
// register from the value before to the value after.
func (r *register) isUseful(before, after registerValue) bool {
	switch {
	case r.wildcard != nil || r.sawTooLong:
		return true
	case !after.found:
		return r.sawNotFound || r.hasAppends
	case !before.found && r.sawDelete:
		return true
	}
	return r.isObserved(after.text)
}

// execute does what fsm.KV does to one key. Errors have no text here, because only their status is
// compared. appended is the buffer for concat.
func (v registerValue) execute(c fsm.Command, appended *strings.Builder) (core.Response, registerValue) {
	switch c.Verb {
	case fsm.Set:
		return core.Response{Status: fsm.StatusOK}, registerValue{text: c.Value, textHash: extendHash(0, c.Value), found: true, unread: v.unread}
	case fsm.Append:
		if v.unobserved {
			return core.Response{Status: fsm.StatusOK}, v
		}
		if len(v.text)+len(c.Value) > fsm.ValueBytesMax {
			return core.Response{Status: fsm.StatusError}, v
		}
		text := concat(appended, v.text, c.Value)
		return core.Response{Status: fsm.StatusOK}, registerValue{text: text, textHash: extendHash(v.textHash, c.Value), found: true, unread: v.unread}
	}
	if !v.found {
		return core.Response{Status: fsm.StatusNotFound}, v
	}
	switch c.Verb {
	case fsm.Delete:
		return core.Response{Status: fsm.StatusOK}, registerValue{unread: v.unread}
	case fsm.CAS:
		if v.text != c.Old {
			return core.Response{Status: fsm.StatusDiffers, Value: v.text}, v
		}
		return core.Response{Status: fsm.StatusOK}, registerValue{text: c.Value, textHash: extendHash(0, c.Value), found: true, unread: v.unread}
	}
	return core.Response{Status: fsm.StatusValue, Value: v.text}, v
}

// concat returns text + suffix. porcupine keeps every state, so the results of consecutive appends share one buffer.
func concat(buffer *strings.Builder, text, suffix string) string {
	if buffer.String() != text {
		buffer.Reset()
		buffer.Grow(len(text) + len(suffix))
		buffer.WriteString(text)
	}
	buffer.WriteString(suffix)
	return buffer.String()
}
