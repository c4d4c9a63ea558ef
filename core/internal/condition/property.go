package condition

import (
	"errors"
	"fmt"

	"glassraft/core/check"
)

// This file says which properties the checks of a run cover.

// CheckProperty returns an error if violated(P) can't be checked for a property. The error says what to change.
func (s Situation) CheckProperty(p check.Property) error {
	why := s.whyUnchecked(p)
	if why == "" || s.countViolations(p).number > 0 {
		return nil
	}
	return errors.New(cannotCheck(fmt.Sprintf("violated(%v)", p), why))
}

// StepChecksEnded says why single steps are no longer checked once check.Checker.Mistakes is positive.
const StepChecksEnded = "the checks of single steps ended early: break= or without= made a step wrong on purpose"

// whyUnchecked says why a violation of the property could have gone unnoticed, or returns "".
func (s *Situation) whyUnchecked(p check.Property) string {
	if s.Past == nil {
		return ""
	}
	needsModel := p == check.Linearizability && !s.Past.JudgesAnswers()
	needsMachine := needsModel || p == check.Determinism || p == check.SnapshotRestore
	dependsOnMachine := needsMachine || p == check.ExactlyOnce && !s.Past.JudgesAnswers()
	switch {
	case p.IsStepRule() && s.Cluster != nil && !s.Cluster.Config().CheckSteps:
		return "set check-steps=true, or World.Config.CheckSteps in Go"
	case p.IsStepRule() && s.Past.Mistakes() > 0:
		return StepChecksEnded + "; remove that option"
	case dependsOnMachine && s.WhyMachineUnchecked != nil:
		return s.WhyMachineUnchecked(p)
	case needsModel:
		return "use the key-value store, or set World.Machine and World.Model in a Go test"
	case needsMachine:
		return "set World.Machine or call clustertest.NewOf, because only a Go test of your own state machine checks it"
	}
	return ""
}
