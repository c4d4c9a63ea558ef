package e2e_test

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// A teacher drops the results first and the challenge later, and looks at one student's moves.
func TestResultsAreDroppedAndGraded(t *testing.T) {
	t.Parallel()
	const folder = "../../../wasm/grade/testdata/version1/" // from the logs
	p := openPage(t)
	waitForStatus := func(text string) {
		p.WaitUntil(t, query(testID("grades-status"))+"?.textContent === "+quoted(t, text))
	}
	p.dropLogs(folder + "result*.txt")
	waitForStatus("0 solved, 0 not solved, 2 not counted")
	require.Contains(t, p.text("grades-missing"), "The challenge of 2 results is missing.")

	p.dropLogs(folder + "challenge.txt")
	waitForStatus("2 solved, 0 not solved, 0 not counted")
	require.Contains(t, p.text("grades-challenge"), "from challenge.txt")
	require.Contains(t, p.text("grades-row"), "group 1 (2 results)")

	p.press("grade-open-0")
	p.WaitUntil(t, query(testID("dialog"))+` === null && document.body.innerText.includes("Homework: a quiet election")`)
}
