package verdict

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"glassraft/core/check"
	"glassraft/core/internal/condition"
	"glassraft/core/internal/inspect"
	"glassraft/core/internal/machine"
	"glassraft/core/script"
)

// ErrOutput is the failure of a command whose output differs from the one in the script.
var ErrOutput = errors.New("the output differs")

// ErrStepChecksEnded is the failure of a run that asks for the checks of single steps, and ends them with an injected bug.
var ErrStepChecksEnded = errors.New(condition.StepChecksEnded + "; remove that option, or check-steps")

// Failure is a reason why a script doesn't pass.
type Failure struct {
	Line   int    // 0 if it concerns the whole run, or a command that isn't in the script
	Err    error  // a script.Problem for a violation or a panic
	Detail string // indented lines, each ending in a newline: a diff, a stack trace or advice
}

// In returns the failure as lines of text. name is that of the script, or "".
func (f Failure) In(name string) string {
	place := ""
	switch {
	case name != "" && f.Line > 0:
		place = fmt.Sprintf("%s:%d: ", name, f.Line)
	case name != "":
		place = name + ": "
	case f.Line > 0:
		place = fmt.Sprintf("line %d: ", f.Line)
	}
	return fmt.Sprintf("%s%v\n%s", place, f.Err, f.Detail)
}

// Script judges a run that consists of commands: those of a file, or the steps of a Go test.
type Script struct {
	runner   *script.Runner
	file     *script.File
	machine  *machine.Checker // nil unless the run has a user's own state machine
	expected []func(script.Problem) bool

	hasSeenRejection bool
}

// NewScript starts to judge the run of a file's runner, which must not have done any events. spec is nil for a built-in
// state machine.
func NewScript(runner *script.Runner, file *script.File, spec *machine.Spec) *Script {
	s := &Script{runner: runner, file: file, machine: machine.NewChecker(spec)}
	runner.RecordProblems()
	if s.machine != nil {
		runner.CheckMachine(machineChecks{s})
	}
	return s
}

// Machine returns the checker of the user's own state machine, or nil.
func (s *Script) Machine() *machine.Checker { return s.machine }

// Expect accepts the problems that match, in addition to those that the script expects.
func (s *Script) Expect(matches func(script.Problem) bool) { s.expected = append(s.expected, matches) }

// SeeRejection records that a Go test has received a rejection. That counts like a rejection that a script states, because
// the test can check it in Go.
func (s *Script) SeeRejection() { s.hasSeenRejection = true }

// Unexpected returns the violations and panics so far that are neither expected nor in an expected output.
func (s *Script) Unexpected() []script.Problem {
	return slices.DeleteFunc(s.runner.Unexpected(), func(p script.Problem) bool {
		return p.IsRecorded || slices.ContainsFunc(s.expected, func(matches func(script.Problem) bool) bool { return matches(p) })
	})
}

// Failures returns the reasons why the finished run doesn't pass, given the commands that didn't do what the script
// states. It passes if there are none.
func (s *Script) Failures(differences []script.Difference) (list []Failure) {
	for _, p := range s.Unexpected() {
		list = append(list, Failure{p.Line, p, "  If that is intended, " + p.Remedy() + "\n"})
	}
	for _, request := range s.runner.Malformed() {
		list = append(list, Failure{Line: request.Line, Err: request.Err})
	}
	list = append(list, OfCommands(s.file, differences)...)
	if err := s.checkComplete(); err != nil {
		list = append(list, Failure{Err: err})
	}
	return list
}

// OfCommands returns the failures of a file's commands alone, without judging their run. That is enough for the setup of
// a challenge, which only prepares the moves.
func OfCommands(file *script.File, differences []script.Difference) (list []Failure) {
	for _, note := range file.Notes() {
		if note.Fails {
			list = append(list, Failure{Line: note.Line, Err: errors.New(note.Text)})
		}
	}
	for _, d := range differences {
		list = append(list, Failure{d.Line, cmp.Or(d.Err, ErrOutput), d.Diff()})
	}
	return list
}

// checkComplete returns an error if a check that the user has asked for couldn't be made.
func (s *Script) checkComplete() error {
	checker := s.checker()
	isSafe := len(checker.Violations()) == 0
	switch rejected := s.machine.CheckAccepted(); {
	case rejected != nil && !s.runner.StatesRejection() && !s.hasSeenRejection:
		return fmt.Errorf("nothing was tested: %w; send a request that it accepts, or state the response, as in: expect S1.answer != ok", rejected)
	case s.machine.SnapshotsDiffer():
		return machine.ErrNeedsState
	case s.file.Config.CheckSteps && checker.Mistakes() > 0 && isSafe:
		return ErrStepChecksEnded
	}
	return cmp.Or(s.machine.CheckJudged(), s.machine.CheckSnapshotted())
}

func (s *Script) checker() *check.Checker { return s.runner.History().Observer().(*check.Checker) }

// machineChecks connects a script's runner to the checks of the user's own state machine.
type machineChecks struct{ *Script }

func (m machineChecks) WhyUnchecked(p check.Property) string {
	if p == check.ExactlyOnce && !m.machine.Retries && m.machine.HasRepeatedRequest() {
		return machine.NeedsRetries
	}
	return m.machine.WhyUnchecked(p)
}

func (m machineChecks) Observe() {
	run := m.runner.History()
	if run.Cluster().Events() == 1 { // The "again" command starts the run over.
		m.machine = machine.NewChecker(m.machine.Spec)
	}
	m.machine.Observe(inspect.Step{Cluster: run.Cluster(), Checker: m.checker(), Event: run.Event(run.At()), Effects: run.Effects()})
}
