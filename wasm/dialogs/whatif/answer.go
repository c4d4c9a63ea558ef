package whatif

import (
	"iter"

	"glassraft/core/compare"
	"glassraft/core/say"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/session"
)

// eventsMax is a comparison's budget. A browser is several times slower than the command, and uses one core.
const eventsMax = 400_000

// job is a call of compare.Run that pauses between two events whenever its time is up. Unlike the rest of the model, it
// changes in place. That is safe because it changes nothing else, and a rollback can at worst bring back a stopped job.
type job struct {
	resume func() (struct{}, bool)
	stop   func()
	isLate func() bool
	latest *compare.Comparison
	err    error
}

func newJob(q *compare.Question) *job {
	j := &job{err: session.ErrStopped}
	j.resume, j.stop = iter.Pull(func(pause func(struct{}) bool) {
		o := compare.Options{EventsMax: eventsMax}
		o.Progress = func(played []compare.Repeat, planned int) {
			if len(played) > 0 {
				j.latest = q.Unfinished(played, planned)
			}
		}
		o.Watch = func() error {
			if j.isLate != nil && j.isLate() && !pause(struct{}{}) {
				return session.ErrStopped
			}
			return nil
		}
		j.latest, j.err = compare.Run(q.Scripts[compare.A], q.Scripts[compare.B], o)
	})
	return j
}

// Comparison returns the answer to the run's question, or as much of it as has been worked out. It returns nil if no
// repeat has been played.
func (m *Model) Comparison() *compare.Comparison {
	if !m.HasQuestion() {
		return nil
	}
	return m.comparison
}

// IsComparing reports whether Continue has work to do.
func (m *Model) IsComparing() bool { return m.job != nil && m.HasQuestion() }

// IsAnswered reports whether the comparison has finished.
func (m *Model) IsAnswered() bool { return m.Comparison() != nil && m.job == nil }

func (m *Model) startOrStop() error {
	if m.job == nil {
		m.start()
		return nil
	}
	m.stop()
	return m.leaveRepeat()
}

func (m *Model) start() {
	m.stop()
	m.job, m.Failure = newJob(m.Question), ""
	m.Asked++
}

// stop discards the comparison, whether or not it has finished.
func (m *Model) stop() {
	if m.job != nil {
		m.job.stop()
	}
	m.job, m.comparison = nil, nil
}

// Continue plays repeats until isLate returns true, or to the end if isLate is nil. It reports whether the panel has changed.
func (m *Model) Continue(isLate func() bool) (changed bool) {
	j, before := m.job, m.comparison
	j.isLate = isLate
	_, isPaused := j.resume()
	m.comparison = j.latest
	if isPaused {
		return m.comparison != before
	}
	m.job = nil
	if j.err != nil {
		m.comparison, m.Failure = nil, say.Fill("Nothing was compared: {reason}.", action.Reason(j.err))
	}
	return true
}
