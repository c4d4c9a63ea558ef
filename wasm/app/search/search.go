package search

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"glassraft/core/history"
)

type (
	// Work ends all workers at once, and then starts one for each task: an input for the program
	// wasm/worker.
	Work struct{ Tasks [][]byte }
	// Told reports up to which run a worker is done.
	Told struct{ Worker, Run int }
	// Answered is a worker's answer, or the error that prevented it.
	Answered struct {
		Worker int
		Answer string
		Error  string
	}
)

// RunsMax is the number of runs in a search.
const RunsMax = 5000

// Step is what a search does now.
type Step uint8

const (
	Idle       Step = iota
	Searching       // doing runs, until one of them meets the condition
	Shortening      // removing from that run all that is not necessary
	FindingWay      // removing it from the run on the page
)

// Model is a search. The zero value means that none is going on.
type Model struct {
	Step      Step
	Condition string // "" while FindingWay
	Run       int    // the run that was found; 0 before that
	// From is the place where the events begin that the search returns.
	From history.EventID

	saved  []byte // the run on the page
	shares []share

	unchecked int    // the number of runs in which a check was off or undecided
	reason    string // which check, and why
}

// share is what one worker does while Searching.
type share struct {
	done  int    // all runs up to this one are done
	found string // the run that it has found, and its number of events; "" if none
}

// Find starts a search for a run that continues from the current place of a saved run.
func (m *Model) Find(condition string, from history.EventID, saved []byte, workers int) Work {
	workers = max(workers, 1)
	*m = Model{Step: Searching, Condition: condition, From: from, saved: saved, shares: make([]share, workers)}
	var w Work
	for i := range workers {
		w.Tasks = append(w.Tasks, m.task("search %d %d %d %s", i, workers, RunsMax, condition))
	}
	return w
}

// FindWay starts looking for the shortest run to the current event of a saved one.
func (m *Model) FindWay(saved []byte) Work {
	*m = Model{Step: FindingWay, saved: saved}
	return Work{[][]byte{m.task("way")}}
}

func (m *Model) task(format string, details ...any) []byte {
	return append(fmt.Appendf(nil, format+"\n", details...), m.saved...)
}

// Part returns which part of the runs is done, from 0 to 1.
func (m *Model) Part() float64 {
	sum := 0
	for _, s := range m.shares {
		sum += min(s.done, RunsMax)
	}
	return float64(sum) / float64(RunsMax*max(len(m.shares), 1))
}

// Told notes how far a worker is. The work is nil unless that ends the step.
func (m *Model) Told(msg Told) *Work {
	if m.Step != Searching {
		return nil
	}
	m.note(msg.Worker, share{done: msg.Run})
	return m.decide()
}

// Answered takes a worker's answer. At the end of the search, found has the events that lead to
// the goal, one a line, and the search is over. It is over, too, after an error.
func (m *Model) Answered(msg Answered) (work *Work, found *string, err error) {
	switch {
	case msg.Error != "":
		err = errors.New(msg.Error)
	case m.Step != Searching:
		found = &msg.Answer
	default:
		s := share{done: math.MaxInt, found: msg.Answer}
		if gap, is := strings.CutPrefix(msg.Answer, "gap "); is {
			m.noteGap(gap)
			s.found = ""
		}
		if run := runOf(s.found); run > 0 {
			s.done = run
		}
		m.note(msg.Worker, s)
		if work = m.decide(); work == nil && m.over() {
			err = fmt.Errorf("%s: none of %d runs that continue from here gets there", m.Condition, RunsMax)
			if m.unchecked > 0 {
				err = fmt.Errorf("%w; but in %d of them, %s", err, m.unchecked, m.reason)
			}
		}
	}
	if found != nil || err != nil {
		*m = Model{}
		work = &Work{}
	}
	return work, found, err
}

// noteGap adds the runs of a worker in which a check was off or undecided: "runs reason".
func (m *Model) noteGap(gap string) {
	number, reason, _ := strings.Cut(gap, " ")
	runs, _ := strconv.Atoi(number)
	m.unchecked, m.reason = m.unchecked+runs, reason
}

// note replaces the list of shares, because the page may restore an earlier model.
func (m *Model) note(worker int, s share) {
	m.shares = slices.Clone(m.shares)
	m.shares[worker] = s
}

// decide moves on to Shortening as soon as no worker can find a run with a lower number.
func (m *Model) decide() *Work {
	best := ""
	for _, s := range m.shares {
		if s.found != "" && (best == "" || runOf(s.found) < runOf(best)) {
			best = s.found
		}
	}
	if best == "" || slices.ContainsFunc(m.shares, func(s share) bool { return s.done < runOf(best) }) {
		return nil
	}
	m.Step, m.Run, m.shares = Shortening, runOf(best), nil
	return &Work{[][]byte{m.task("branch %s %s", best, m.Condition)}}
}

// over reports whether all runs are done.
func (m *Model) over() bool {
	return !slices.ContainsFunc(m.shares, func(s share) bool { return s.done < math.MaxInt })
}

// runOf returns the number of a run that was found; 0 if none was.
func runOf(found string) (run int) {
	number, _, _ := strings.Cut(found, " ")
	for _, digit := range number {
		run = 10*run + int(digit-'0')
	}
	return run
}
