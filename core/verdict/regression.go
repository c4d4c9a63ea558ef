package verdict

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"glassraft/core/check"
	"glassraft/core/internal/machine"
	"glassraft/core/script"
)

// Regression is a script that a search has printed for a bug, and that find.NeverAgain plays.
type Regression struct {
	File      *script.File
	Condition script.Condition // holds if the bug is there
	Expected  []check.Property // the properties that the script's last lines name
}

// machineFailurePhrases describe a failure of Get or Apply. Its script expects a violation of the phrase's property, but
// needs neither Model nor Retries to show it.
var machineFailurePhrases = map[check.Property]string{
	check.Linearizability: "the state machine panicked in Get",
	check.ExactlyOnce:     "cannot apply entry",
}

// says reports whether the script's description of its bug has a phrase. Nothing else in a script records which check found
// the bug.
func (g Regression) says(phrase string) bool {
	return slices.ContainsFunc(g.File.Commands, func(command script.Command) bool {
		say, is := command.Action.(script.Say)
		return is && strings.Contains(say.Text, phrase)
	})
}

// OfRegression is for a run of the script in which the bug didn't show. It returns an error if the run lacks a check that
// could have shown it. m is nil for a built-in state machine.
func OfRegression(g Regression, end script.Situation, m *machine.Checker) error {
	expected := slices.DeleteFunc(slices.Clone(g.Expected), func(p check.Property) bool {
		phrase, has := machineFailurePhrases[p]
		return has && g.says(phrase)
	})
	isAboutModel := slices.Contains(expected, check.Linearizability)
	mayBeAboutModel := isAboutModel || len(expected) == 0 && g.Condition.AboutSafety()
	isAboutAnswers := isAboutModel || slices.Contains(expected, check.ExactlyOnce)
	checksRetries := m == nil || m.Retries || end.Past.JudgesAnswers() // Those at the built-in store are always checked.
	switch {
	case end.Cluster.Events() == 0:
		return errors.New("the script has no events to play")
	case mayBeAboutModel && m.JudgesAnswers() && len(m.Inputs()) == 0:
		return errors.New("no request reached the state machine, so World.Model judged nothing: send one to a leader and stabilize, or remove Model")
	case isAboutAnswers && !checksRetries && m.HasRepeatedRequest():
		return errors.New("the script's bug shows in a retried request, which is not checked: set World.Retries")
	case m != nil && m.State == nil && g.says(machine.StatePhrase):
		return errors.New("the script's bug shows in the replicas' states, which are not compared: set World.State")
	}
	for _, p := range expected {
		if err := end.CheckProperty(p); err != nil {
			return err
		}
	}
	return nil
}

// UnknownRequests returns a failure for each rejected request of a regression script that may have been renamed since. It
// leaves out the listed requests, key-value commands, and rejections that the script states or that concern the session.
func (s *Script) UnknownRequests(listed []string) (list []Failure) {
	const advice = "  If you have renamed the command, rename it in the script. If rejecting it is right, add it to World.Requests.\n"
	for _, r := range s.machine.Rejections() {
		line, isUnstated := s.runner.LineOfUnstatedRejection(r.Request)
		if isUnstated && !machine.IsListed(listed, r.Request) && !r.Response.IsSessionError() {
			list = append(list, Failure{line, fmt.Errorf("the state machine rejected %v, and World.Requests doesn't list it", r), advice})
		}
	}
	return list
}
