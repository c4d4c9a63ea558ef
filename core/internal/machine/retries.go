package machine

import (
	"fmt"

	"glassraft/core/internal/session"
	"glassraft/fsm"
)

// A retry that gets the first answer again may still have taken effect twice. The skipper shows that: it gets every
// request but the retries, and must stay like the reference. The two can be compared only after a new request, because
// a retry advances the applied index, which Spec.State may include.

// probesMax is the number of retries that are probed. A probe replays the log, so this limit keeps the work linear.
const probesMax = 16

// checkRetries checks that no retry has taken effect, after the judge has seen the last request of the log.
func (m *Checker) checkRetries() finding {
	request := &m.log[len(m.log)-1]
	request.isRetry = m.judge.retry.index == request.index
	if request.isRetry {
		m.retries++
	}
	if m.retries == 0 {
		return finding{}
	}
	if m.skipper == nil {
		m.skipper = m.replayWithoutRetries(len(m.log) - 1)
	}
	if request.isRetry {
		return m.probe()
	}
	return m.compareWithSkipper(m.reference, answer{response: request.response}, m.skipper, *request)
}

// probe checks the retry at the end of the log at once, because no new request may follow it. It makes up such requests,
// and gives each to two new machines. The first is a read, which can't overwrite the retry's effect. A machine may not
// know that command, so the second repeats the retry's own.
func (m *Checker) probe() finding {
	next := m.log[len(m.log)-1]
	if m.State == nil || m.retries > probesMax || next.state == m.log[len(m.log)-2].state {
		return finding{}
	}
	s, retried := session.Cut(next.text)
	s.Sequence = m.judge.highestSequence[s.Client] + 1
	next.index++
	for _, command := range []string{readCommand(probedKey), retried} {
		next.text = s.Request(command)
		machine := m.replay(len(m.log))
		got := applyTo(machine, next)
		if command != retried && (got.failure != "" || got.response.Status == fsm.StatusError) {
			continue
		}
		if f := m.compareWithSkipper(machine, got, m.replayWithoutRetries(len(m.log)), next); f != (finding{}) {
			return f
		}
	}
	return finding{}
}

// probedKey can be any key, because a probe only has to advance the applied index.
const probedKey = "x"

// compareWithSkipper gives a skipper a new request that a machine has just answered, and compares the two.
func (m *Checker) compareWithSkipper(machine fsm.StateMachine, got answer, skipper fsm.StateMachine, request appliedRequest) finding {
	want := applyTo(skipper, request)
	if m.State != nil && got.failure == "" && want.failure == "" {
		if got, want := m.State(machine), m.State(skipper); got != want {
			got, want = quoteDifference(got, want)
			return m.retryTookEffect("a machine that then applies %q "+StatePhrase+" %s, but one that got no retry has %s", request.text, got, want)
		}
	}
	if got != want {
		return m.retryTookEffect("a machine then answers %q with %v, but one that got no retry answers %v", request.text, got, want)
	}
	return finding{}
}

// compareSkipperRead reads a key on the reference and on the skipper.
func (m *Checker) compareSkipperRead(key string) finding {
	if m.retries == 0 {
		return finding{}
	}
	if m.skipper == nil { // The checker is a clone.
		m.skipper = m.replayWithoutRetries(len(m.log))
	}
	if m.reference == nil {
		m.reference = m.replay(len(m.log))
	}
	if got, want := readFrom(m.reference, key), readFrom(m.skipper, key); got != want {
		return m.retryTookEffect("a machine then answers a read of %s with %v, but one that got no retry answers %v", key, got, want)
	}
	return finding{}
}

// retryTookEffect returns a finding. format and args describe the difference from the skipper.
func (m *Checker) retryTookEffect(format string, args ...any) finding {
	retry := m.judge.retry
	return newFinding(FaultRetry, effectRepeated, "the latest retry is %q at index %d, and %s.", retry.text, retry.index, fmt.Sprintf(format, args...))
}

// replayWithoutRetries is like replay, but leaves out the retries.
func (m *Checker) replayWithoutRetries(position int) fsm.StateMachine {
	machine := m.Create()
	for _, request := range m.log[:position] {
		if !request.isRetry {
			applyTo(machine, request)
		}
	}
	return machine
}
