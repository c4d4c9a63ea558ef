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

	// A file that is no challenge is forgotten, even if more files come before the worker has refused it.
	evaluate[any](p, `["no challenge", "nor is this"].forEach(`+pasteScript+`)`)
	p.WaitUntil(t, query(testID("dialog-error"))+" !== null")

	p.dropLogs(folder + "challenge.txt")
	p.WaitUntil(t, query(testID("grades-offered"))+" !== null")
	waitForStatus("0 solved, 0 not solved, 2 not counted")
	p.press("grade-against-0")
	waitForStatus("2 solved, 0 not solved, 0 not counted")
	require.Contains(t, p.text("grades-challenge"), "from challenge.txt")
	require.Contains(t, p.text("grades-row"), "group 1 (2 results under 1 name)")

	p.press("grade-open-0")
	p.WaitUntil(t, query(testID("dialog"))+` === null && document.body.innerText.includes("Homework: a quiet election")`)
	require.Equal(t, "Solved", p.text("challenge-verdict"))
	p.press("grades-back")
	waitForStatus("2 solved, 0 not solved, 0 not counted")
}

func TestSlowAZipAmongLogsIsNotGraded(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	evaluate[any](p, `(() => {
		const dataTransfer = new DataTransfer();
		dataTransfer.items.add(new File(["PK\x03\x04"], "older.zip"));
		dataTransfer.items.add(new File(['{"level":"info","ts":"2024-01-01T16:06:15.000Z","logger":"raft","msg":"1 became leader at term 2"}\n'], "etcd.log"));
		document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
	})()`)
	p.WaitUntil(t, query(testID("report"))+" !== null || "+query(testID("error"))+" !== null || "+query(testID("grades-status"))+" !== null")
	require.False(t, p.exists("grades-status"))
}
