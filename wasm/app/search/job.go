package search

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"glassraft/core/history"
	"glassraft/core/say"
	"glassraft/wasm/app/browser"
)

type (
	// Progress reports the number of the last run that a worker has finished.
	Progress struct{ Worker, Run int }
	// Result is a worker's answer, or its error.
	Result struct {
		Worker int
		Answer string
		Error  string
	}
)

// RunsMax is the number of runs in a search.
const RunsMax = 5000

// Phase is the stage that a search is in.
type Phase uint8

const (
	Idle        Phase = iota
	Searching         // trying random runs until one meets the condition
	Shrinking         // removing unnecessary events from the run that was found
	Simplifying       // removing unnecessary events from the run on the page
)

// Job holds the state of a search. The zero value means that no search is running.
type Job struct {
	Phase     Phase
	Condition string // the condition to search for; "" while Simplifying
	Run       int    // the number of the run that was found; 0 until then
	// From is the event after which the result's events are added as a branch.
	From history.EventID

	saved  []byte // the run on the page, serialised for the workers
	shards []shard

	unchecked int    // the number of runs in which a check was disabled or inconclusive
	reason    string // which check that was, and why
	undecided int    // the number of shards whose runs prove nothing
	// panicked is the first run with a panic, as "RUN EVENTS CONDITION", or "". It is the result if there is no other.
	panicked string
}

// shard is the progress of one worker while Searching.
type shard struct {
	done  int    // the worker has finished all its runs up to this number
	found string // the number and length of the run that the worker found, as "RUN EVENTS"; "" if none
}

// Find starts a search for a run that continues from the event from, the current event of the saved run. It returns the
// request that starts the workers.
func (m *Job) Find(condition string, from history.EventID, saved []byte, workers int) browser.StartSearch {
	workers = max(workers, 1)
	*m = Job{Phase: Searching, Condition: condition, From: from, saved: saved, shards: make([]shard, workers)}
	var w browser.StartSearch
	for i := range workers {
		w.Tasks = append(w.Tasks, m.task("search %d %d %d %s", i, workers, RunsMax, condition))
	}
	return w
}

// Simplify starts looking for the shortest run to the saved run's current event.
func (m *Job) Simplify(saved []byte) browser.StartSearch {
	*m = Job{Phase: Simplifying, saved: saved}
	return browser.StartSearch{Tasks: [][]byte{m.task("way")}}
}

func (m *Job) task(format string, details ...any) []byte {
	return append(fmt.Appendf(nil, format+"\n", details...), m.saved...)
}

// Fraction returns the fraction of the runs that is done, from 0 to 1.
func (m *Job) Fraction() float64 {
	sum := 0
	for _, s := range m.shards {
		sum += min(s.done, RunsMax)
	}
	return float64(sum) / float64(RunsMax*max(len(m.shards), 1))
}

// Update records a worker's progress. It returns the request for the next phase if this one has ended, and otherwise nil.
func (m *Job) Update(msg Progress) *browser.StartSearch {
	if m.Phase != Searching {
		return nil
	}
	m.setShard(msg.Worker, shard{done: msg.Run})
	return m.advance()
}

// Finish handles a worker's answer, and returns the next request for the workers, if any. When the search succeeds, found holds
// the events that lead to the goal, one per line. Success or an error ends the search.
func (m *Job) Finish(msg Result) (work *browser.StartSearch, found *string, err error) {
	switch {
	case msg.Error != "":
		err = errors.New(msg.Error)
	case m.Phase != Searching:
		found = &msg.Answer
	default:
		s := shard{done: math.MaxInt, found: msg.Answer}
		if gap, is := strings.CutPrefix(msg.Answer, "gap "); is {
			m.addUnchecked(gap)
			s.found = ""
		}
		if gap, is := strings.CutPrefix(msg.Answer, "undecided "); is {
			m.addUnchecked(gap)
			m.undecided++
			s.found = ""
		}
		if run, is := strings.CutPrefix(msg.Answer, "panic "); is {
			if m.panicked == "" || runNumber(run) < runNumber(m.panicked) {
				m.panicked = run
			}
			s.found = ""
		}
		if run := runNumber(s.found); run > 0 {
			s.done = run
		}
		m.setShard(msg.Worker, s)
		work = m.advance()
		if work == nil && m.exhausted() {
			err = m.notFound()
		}
	}
	if found != nil || err != nil {
		*m = Job{}
		work = &browser.StartSearch{}
	}
	return work, found, err
}

// notFound returns the error that ends a search without a result.
func (m *Job) notFound() error {
	if m.undecided == len(m.shards) {
		return say.Error("{condition}: undecided, because {reason}", m.Condition, m.reason)
	}
	err := say.Error("{condition}: none of {runs} runs that continue from here gets there", m.Condition, RunsMax)
	if m.unchecked > 0 {
		return say.Error("{failure}; but in {runs} of them, {reason}", err, m.unchecked, m.reason)
	}
	return err
}

// addUnchecked records a worker's runs in which a check was disabled or inconclusive. gap has the form "COUNT REASON".
func (m *Job) addUnchecked(gap string) {
	number, reason, _ := strings.Cut(gap, " ")
	runs, _ := strconv.Atoi(number)
	m.unchecked, m.reason = m.unchecked+runs, reason
}

// setShard updates one worker's progress. It copies the slice first, because a rollback may restore the old one.
func (m *Job) setShard(worker int, s shard) {
	m.shards = slices.Clone(m.shards)
	m.shards[worker] = s
}

// advance moves on to Shrinking once a run was found and no worker can still find one with a lower number.
func (m *Job) advance() *browser.StartSearch {
	best := ""
	for _, s := range m.shards {
		if s.found != "" && (best == "" || runNumber(s.found) < runNumber(best)) {
			best = s.found
		}
	}
	if best == "" && m.panicked != "" && m.exhausted() {
		words := strings.SplitN(m.panicked, " ", 3)
		best, m.Condition = words[0]+" "+words[1], words[2]
	}
	if best == "" || slices.ContainsFunc(m.shards, func(s shard) bool { return s.done < runNumber(best) }) {
		return nil
	}
	m.Phase, m.Run, m.shards = Shrinking, runNumber(best), nil
	return &browser.StartSearch{Tasks: [][]byte{m.task("branch %s %s", best, m.Condition)}}
}

// exhausted reports whether all runs are done.
func (m *Job) exhausted() bool {
	return !slices.ContainsFunc(m.shards, func(s shard) bool { return s.done < math.MaxInt })
}

// runNumber extracts the run's number from shard.found. It returns 0 for "".
func runNumber(found string) (run int) {
	number, _, _ := strings.Cut(found, " ")
	for _, digit := range number {
		run = 10*run + int(digit-'0')
	}
	return run
}
