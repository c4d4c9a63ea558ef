package export

import (
	"io"

	"github.com/anishathalye/porcupine"

	"glassraft/core"
	"glassraft/core/check"
)

// Porcupine writes Porcupine's own visualization of the simulated clients' operations and
// the manual requests, a self-contained HTML file. It shows an order of the operations that
// explains the answers or, if there is none, the longest partial orders.
//
// The time axis is the order of calls and returns, not virtual time. Row 0 holds a marker
// after the last answer. The clients follow by number, then the manual requests. At the
// end, each operation in doubt has its own row, because its client continues while the
// operation may still take effect. Like check.Checker.Linearizable, the page omits rejected
// requests, reads without an answer, and writes in doubt that no answer can reveal.
//
// The same run always shows the same page, but if there is no valid order, its bytes
// may differ: Porcupine lists the partial orders in map order.
//
// It returns the errors of Trace. It returns check.ErrUndecided, and writes nothing,
// if a key takes more than check.StepsUsual steps.
func Porcupine(w io.Writer, config core.Config, events []core.Event) error {
	return writeVisualization(w, config, events, check.StepsUsual)
}

func writeVisualization(w io.Writer, config core.Config, events []core.Event, stepsMax int) error {
	c, err := core.NewCluster(config)
	if err != nil {
		return err
	}
	checker := check.New()
	err = replay(c, events, func(_ int, e core.Event, effects core.Effects) error {
		checker.Observe(c, e, effects)
		return nil
	})
	if err != nil {
		return err
	}
	model, operations, err := checker.History(stepsMax)
	if err != nil {
		return err
	}
	_, info := porcupine.CheckOperationsVerbose(model, operations, 0)
	if err := porcupine.Visualize(model, info, w); err != nil {
		return err
	}
	_, err = io.WriteString(w, porcupineCredit)
	return err
}

// porcupineCredit is the licence notice at the end of the page, which contains Porcupine's
// script and style sheet.
const porcupineCredit = `<footer><small>Drawn by Porcupine. Copyright (c) Anish Athalye, ` +
	`<a href="https://github.com/anishathalye/porcupine/blob/master/LICENSE.md">MIT licence</a>.</small></footer>` + "\n"
