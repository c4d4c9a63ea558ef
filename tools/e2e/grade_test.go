package e2e_test

import (
	"os"
	"strings"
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

// A teacher drops a form and the class list, links to the challenge, and says which column has the names.
func TestAGradebookIsMadeFromDroppedFiles(t *testing.T) {
	t.Parallel()
	links, err := os.ReadFile("../../wasm/grade/testdata/release3/links.txt")
	require.NoError(t, err)
	_, link, _ := strings.Cut(string(links), "ghost-write ")
	link, _, _ = strings.Cut(link, "\n")
	p := openPage(t)
	evaluate[any](p, `(() => {
		const dataTransfer = new DataTransfer();
		dataTransfer.items.add(new File(["Vinur,Nafn,Tengill\nStudent A,Student B,#`+link+`\n"], "form.csv"));
		dataTransfer.items.add(new File(["Name,Student ID\nStudent A,007\nStudent B,008\n"], "class.csv"));
		document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
	})()`)
	p.WaitUntil(t, `document.body.innerText.includes("A gradebook also needs the challenges")`)
	evaluate[any](p, `["https://example.org/#challenge.ghost-write"].forEach(`+pasteScript+`)`)
	p.WaitUntil(t, query(testID("gradebook-row"))+"?.textContent.startsWith('Student A00711')")
	evaluate[any](p, `(menu => {
		menu.value = "Nafn";
		menu.dispatchEvent(new Event("change", { bubbles: true }));
	})(`+query(testID("grade-name-column"))+`)`)
	p.WaitUntil(t, query(testID("gradebook-row"))+"?.textContent.startsWith('Student A0070form.csv, row 2 may be')") // The result names Student A.
}

// A teacher gives a namesake's result to a student, chooses a column and its points, and saves their own file.
func TestTheTeachersOwnFileIsFilledIn(t *testing.T) {
	t.Parallel()
	const homework = "glassraft 1\ntitle Homework\nchallenge Elect S1.\nadd-nodes 1 voters=(1)\nreach S1 wins | leader = S1\nallow campaign any\n"
	const class = "Name;Student ID;HW [10]\r\nKim Lee;007;\r\nKim Lee;008;\r\n<b>Sam;009;EX\r\n"
	p := openPage(t)
	evaluate[any](p, `(() => {
		const dataTransfer = new DataTransfer();
		dataTransfer.items.add(new File([`+quoted(t, homework+"result\n  campaign 1\n")+`], "Kim Lee.txt"));
		dataTransfer.items.add(new File([`+quoted(t, homework)+`], "homework.txt"));
		dataTransfer.items.add(new File([`+quoted(t, class)+`], "class.csv"));
		document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
	})()`)
	choose := func(id, value string) {
		p.WaitUntil(t, query(testID(id))+" !== null")
		evaluate[any](p, `(control => {
			control.value = `+quoted(t, value)+`;
			control.dispatchEvent(new Event("change", { bubbles: true }));
		})(`+query(testID(id))+`)`)
	}
	p.WaitUntil(t, query(testID("grades-offered"))+" !== null")
	p.press("grade-against-0")
	p.WaitUntil(t, "document.activeElement === "+query(testID("grade-fill-column-0")))
	require.True(t, evaluate[bool](p, `document.querySelector(".grading .card :is(select, input, button)") === document.activeElement`), "it comes first")
	const asks = `!dispatchEvent(new Event("beforeunload", { cancelable: true }))`
	require.False(t, evaluate[bool](p, asks))
	choose("grade-assign-0-0", "1")
	p.WaitUntil(t, asks)
	choose("grade-fill-column-0", "0")
	choose("grade-fill-points-0", "7,5")
	p.WaitUntil(t, query(testID("fill-change"))+"?.textContent === 'Kim Lee7,5C3008HW [10]'")
	require.Contains(t, evaluate[string](p, `document.querySelector(".book").innerText`), "<b>Sam")

	name, content := p.Download(t, func() { p.clickOnly(testID("grade-save-filled")) })
	require.Equal(t, "class-graded.csv", name)
	require.Equal(t, strings.Replace(class, "008;", "008;7,5", 1), string(content))
	require.False(t, evaluate[bool](p, asks), "the match is in the saved file")
	// WebKit's bar of downloads moves the dialog, so a second click may miss.
	_, content = p.Download(t, func() { evaluate[any](p, query(testID("grade-save-assigned"))+".click()") })
	require.Equal(t, "\ufeffsource,student,name\nKim Lee.txt,008,Kim Lee\n", string(content))
}

// A teacher chooses the encoding of a class list from Excel, and accepts a likely student.
func TestAnEncodingIsChosenAndAQuestionAnswered(t *testing.T) {
	t.Parallel()
	const homework = "glassraft 1\ntitle Homework\nchallenge Elect S1.\nadd-nodes 1 voters=(1)\nreach S1 wins | leader = S1\nallow campaign any\n"
	p := openPage(t)
	evaluate[any](p, `(() => {
		const dataTransfer = new DataTransfer();
		dataTransfer.items.add(new File([`+quoted(t, homework+"result Zoë Lee\n  campaign 1\n")+`], "Zoë Lee 0049999.txt"));
		dataTransfer.items.add(new File([`+quoted(t, homework)+`], "homework.txt"));
		dataTransfer.items.add(new File(["Name,ID,HW (max 5)\nZo", new Uint8Array([0xeb]), " Lee,0041901,\nSam Roe,0041902,\n"], "class.csv"));
		document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
	})()`)
	p.WaitUntil(t, query(testID("grades-offered"))+" !== null")
	p.press("grade-against-0")
	p.WaitUntil(t, query(testID("grades-offered"))+" === null")
	require.False(t, p.exists("grade-save-filled"))
	p.choose("grade-encoding", "windows-1252")
	p.WaitUntil(t, "document.activeElement === "+query(testID("grade-fill-column-0")))
	p.choose("grade-fill-column-0", "0")
	p.WaitUntil(t, query(testID("fill-status"))+".textContent.startsWith('0 cells')")
	p.press("grade-accept-0-0")
	p.WaitUntil(t, query(testID("fill-change"))+" !== null")
	p.WaitUntil(t, "document.activeElement === "+query(testID("grade-assign-0-0")))
	_, content := p.Download(t, func() { p.clickOnly(testID("grade-save-filled")) })
	require.Equal(t, "Name,ID,HW (max 5)\nZo\xeb Lee,0041901,5\nSam Roe,0041902,\n", string(content))
}

// Students sign with their logins. The teacher accepts them all with the keyboard, and takes one back.
func TestABatchOfQuestionsIsAnsweredWithTheKeyboard(t *testing.T) {
	t.Parallel()
	const homework = "glassraft 1\ntitle Homework\nchallenge Elect S1.\nadd-nodes 1 voters=(1)\nreach S1 wins | leader = S1\nallow campaign any\n"
	p := openPage(t)
	evaluate[any](p, `(() => {
		const dataTransfer = new DataTransfer();
		["alee", "sroe"].forEach((login, i) => dataTransfer.items.add(new File([`+quoted(t, homework)+`, "result ", login, "\n  campaign 1\n"], i + ".txt")));
		dataTransfer.items.add(new File([`+quoted(t, homework)+`], "homework.txt"));
		dataTransfer.items.add(new File(["Name,Login,HW (max 5)\nAnn Lee,alee,\nSam Roe,sroe,\n"], "class.csv"));
		document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
	})()`)
	p.WaitUntil(t, query(testID("grades-offered"))+" !== null")
	p.press("grade-against-0")
	p.WaitUntil(t, "document.activeElement === "+query(testID("grade-fill-column-0")))
	p.choose("grade-fill-column-0", "0")
	waitForChanges := func(text string) {
		p.WaitUntil(t, query(testID("fill-status"))+".textContent.startsWith("+quoted(t, text)+")")
	}
	waitForChanges("0 cells")
	require.Contains(t, p.text("grades-waiting"), "2 results still need your decision")

	p.focus(testID("grade-confirm-all-0"))
	p.keys(" ")
	waitForChanges("2 cells")
	require.False(t, p.exists("grades-waiting"))
	p.keys("\t ")
	waitForChanges("1 cell")
	require.True(t, evaluate[bool](p, "document.activeElement === "+query(testID("grade-confirm-0"))))
	_, content := p.Download(t, func() { p.clickOnly(testID("grade-save-filled")) })
	require.Equal(t, "Name,Login,HW (max 5)\nAnn Lee,alee,\nSam Roe,sroe,5\n", string(content))
}

// Pressing the button takes the focus from the points, which starts the grading. That may end before or after the click does.
func TestSlowTheFirstClickSavesThePointsJustTyped(t *testing.T) {
	t.Parallel()
	const homework = "glassraft 1\ntitle Homework\nchallenge Elect S1.\nadd-nodes 1 voters=(1)\nreach S1 wins | leader = S1\nallow campaign any\n"
	for name, isHeld := range map[string]bool{"a quick click": false, "a long click": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := openPage(t)
			p.Resize(t, 1920, 1400, false) // The dialog has room to grow.
			evaluate[any](p, `(() => {
				const dataTransfer = new DataTransfer();
				dataTransfer.items.add(new File([`+quoted(t, homework+"result\n  campaign 1\n")+`], "Kim Lee.txt"));
				dataTransfer.items.add(new File([`+quoted(t, homework)+`], "homework.txt"));
				dataTransfer.items.add(new File(["Name,HW\nKim Lee,\nSam Roe,\n"], "class.csv"));
				document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
			})()`)
			p.WaitUntil(t, query(testID("grades-offered"))+" !== null")
			p.press("grade-against-0")
			p.WaitUntil(t, "document.activeElement === "+query(testID("grade-fill-column-0")))
			p.choose("grade-fill-column-0", "0")
			p.WaitUntil(t, query(testID("fill-status"))+".textContent.includes('choose the points')")
			p.focus(testID("grade-fill-points-0"))
			p.keys("12")

			button := p.box(testID("grade-save-filled")).at(0.5, 0.5)
			_, content := p.Download(t, func() {
				p.hold(button)
				if isHeld {
					p.WaitUntil(t, query(testID("fill-change"))+" !== null")
				}
				p.release(button)
			})
			require.Equal(t, "Name,HW\nKim Lee,12\nSam Roe,\n", string(content))
		})
	}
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
