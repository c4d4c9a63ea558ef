package check

import "glassraft/core/internal/hooks"

func init() {
	hooks.Report = func(checker, violation any) { checker.(*Checker).reportExternal(violation.(Violation)) }
	hooks.StepDigest = func(checker any) uint64 { return checker.(*Checker).stepDigest() }
	hooks.Ledger = func(checker any) any { return &checker.(*Checker).ledger }
	hooks.Past = func(checker any) any { return checker.(*Checker).past }
}
