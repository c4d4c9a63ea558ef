package check

import (
	"glassraft/core/internal/hooks"
	"glassraft/core/internal/ledger"
	"glassraft/core/internal/past"
)

func init() {
	hooks.Report = func(checker, violation any) { checker.(*Checker).reportExternal(violation.(Violation)) }
	hooks.StepDigest = func(checker any) uint64 { return checker.(*Checker).stepDigest() }
	hooks.Ledger = func(checker any) *ledger.Ledger { return &checker.(*Checker).ledger }
	hooks.Past = func(checker any) past.Past { return checker.(*Checker).past }
}
