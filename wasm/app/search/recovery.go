package search

import (
	"fmt"

	"glassraft/core/check"
	"glassraft/core/recovery"
	"glassraft/core/say"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/notice"
)

func (m *Model) checker() *check.Checker { return m.session.History().Observer().(*check.Checker) }

// askRecovery says in the banner whether the cluster would work again, and offers to show it.
func (m *Model) askRecovery() {
	m.session.Pause()
	v := recovery.Check(m.session.History().Cluster(), m.checker())
	show := notice.NewButton("Show me", action.PlayQuiet, v.Healing.String())
	switch v.Outcome {
	case recovery.Works:
		m.notices.Show("Yes. If the faults stopped now, the cluster would work again.", show)
	case recovery.Slow:
		m.notices.Show(say.Fill("Yes, but slowly: {reason}.", v.Reason), show)
	case recovery.NotPromised:
		m.notices.Show(describeNoPromise(v))
	case recovery.Stuck:
		text := say.Fill("No: {reason}.", v.Reason)
		if v.Fault != "" {
			text = say.Sentences(text, say.Text("This is a known fault of etcd/raft."))
		}
		m.notices.Show(text, show)
	}
}

func describeNoPromise(v recovery.Verdict) string {
	if v.IsUndecided() {
		return say.Fill("The check can’t tell: {reason}.", v.Reason)
	}
	return say.Fill("Raft doesn’t promise that here: {reason}.", v.Reason)
}

// playQuiet plays a quiet phase from the current event, and goes to its end. Its argument is the name of a healing; "" means all.
func (m *Model) playQuiet(name string) error {
	healing := recovery.All
	if name == recovery.Majority.String() {
		healing = recovery.Majority
	}
	m.session.Pause()
	h := m.session.History()
	first := h.Depth(h.At()) + 1
	return h.Try(func() error {
		v, err := recovery.Play(h, m.checker(), healing)
		if err == nil {
			err = m.session.Seek(h.At())
		}
		if err != nil {
			return err
		}
		beginning := notice.NewButton("Go to its beginning", action.GoToEvent, fmt.Sprint(first))
		switch v.Outcome {
		case recovery.Works:
			m.notices.Show("The faults have stopped, and the cluster works again.", beginning)
		case recovery.NotPromised:
			m.notices.Show(describeNoPromise(v))
		default: // A slow cluster needs longer than the phase waits.
			m.notices.Show(say.Fill("The cluster hasn’t recovered: {reason}.", v.Reason), beginning)
		}
		return nil
	})
}
