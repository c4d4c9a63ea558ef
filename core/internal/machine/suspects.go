package machine

import "glassraft/core"

// Suspects applies the proposals and reads among events to new machines, and reports whether they seem to reveal a bug.
// It needs no node and has only one twin and a skipper, so it is much faster than a run, but a run
// must confirm the bug.
//
// If needsSnapshots is true, a failure to take a snapshot counts as a bug. Suspects doesn't compare states if the
// checker's own run couldn't (Gaps.Uncompared or SnapshotsDiffer). The checker must not be nil.
func (m *Checker) Suspects(events []core.Event, needsSnapshots bool) bool {
	reference, twin, retired, skipper := m.Create(), m.Create(), m.Create(), m.Create()
	judge := newAnswerJudge()
	index := core.Index(1) // of the leader's empty entry
	replaceTwin := func() (ok bool) {
		snapshot := snapshotOf(reference)
		if snapshot == nil {
			return !needsSnapshots
		}
		twin, retired = retired, twin
		if index%(3*twinRequestsMax) == 0 { // Every third twin is a new machine; the others restore over an old state.
			twin = m.Create()
		}
		if restoreOn(twin, snapshot) != nil || twin.LastApplied() != reference.LastApplied() {
			return false
		}
		return m.uncompared || m.snapshotsDiffer || m.stateHash(twin) == m.stateHash(reference)
	}
	for _, e := range events {
		var got, want answer
		var f finding
		switch e := e.(type) {
		case core.Read:
			got, want = readFrom(twin, e.Key), readFrom(reference, e.Key)
			_, f = judge.read(m.Spec, pendingRead{e.Key, len(judge.indexes)}, want.response)
		case core.Propose:
			index++
			if index%twinRequestsMax == 0 && !replaceTwin() {
				return true
			}
			request := appliedRequest{index: index, text: e.Request}
			got, want = applyTo(twin, request), applyTo(reference, request)
			request.response = want.response
			f = judge.request(m.Spec, request)
			if m.Retries && judge.retry.index != index && applyTo(skipper, request) != want {
				return true
			}
		}
		if got != want || want.failure != "" || f.fault != NoFault {
			return true
		}
	}
	return m.Retries && m.State != nil && judge.retry.index != index && m.State(skipper) != m.State(reference)
}
