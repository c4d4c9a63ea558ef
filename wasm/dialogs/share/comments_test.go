package share_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/link"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/scene"
)

// These scripts have two lines that look like comments, but are text. In both, the first is line 4.
const (
	strayLesson = "glassraft 1\n# private\nadd-nodes 3 voters=(1,2,3)\nsay The node is back. # remind them of the exam\n" +
		"say Entry #2.\n  #tell the joke\n"
	strayChallenge = "glassraft 1\nchallenge Win.\nadd-nodes 3 voters=(1,2,3)\nhint The node is back. # remind them of the exam\n" +
		"  #tell the joke\nreach S1 wins | leader = S1\nallow campaign any\n"
)

func quotes(x *pagetest.Tab) []string { return scenetest.TextsOf(scene.Draw(x.Model), "share-quote") }

// sent runs an action, and returns what it has copied or saved.
func sent(t *testing.T, x *pagetest.Tab, id action.ID, arg string) (requests []browser.Request) {
	t.Helper()
	x.Window.TakeRequests()
	require.NoError(t, x.Update(app.Act{ID: id, Arg: arg}))
	for _, r := range x.Window.TakeRequests() {
		switch r.(type) {
		case browser.Copy, browser.Download, browser.SavePicture, browser.DrawQRCode:
			requests = append(requests, r)
		}
	}
	return requests
}

// press is like sent, for a button on the page.
func press(t *testing.T, x *pagetest.Tab, testID string) []browser.Request {
	t.Helper()
	button, _ := scenetest.RequireTestID(t, x.Model, testID)
	return sent(t, x, action.ID(scenetest.Attr(button, "data-act")), scenetest.Attr(button, "data-arg"))
}

// editing returns a tab with a text in its editor.
func editing(t *testing.T, text string) *pagetest.Tab {
	t.Helper()
	x := pagetest.NewBrowser().Open(t, "", "", pagetest.WithoutMotion)
	x.Act(action.NewLesson)
	x.Send(app.EditorInput{Text: text})
	return x
}

func dropping(t *testing.T, text string) *pagetest.Tab {
	t.Helper()
	x := pagetest.NewBrowser().Open(t, "", "", pagetest.WithoutMotion)
	x.Send(app.FileOpened{Name: "own.txt", Content: []byte(text)})
	return x
}

func TestShareAsksAboutTextThatLooksLikeAComment(t *testing.T) {
	t.Parallel()
	for _, text := range []string{strayLesson, strayChallenge} {
		for _, x := range []*pagetest.Tab{editing(t, text), dropping(t, text), dropping(t, text).Reload()} {
			for range 2 { // Closing the dialog is no answer.
				require.Empty(t, sent(t, x, action.Share, ""))
				require.Len(t, quotes(x), 2)
				require.Regexp(t, `^line 4: \w+ The node is back. # remind them of the exam$`, quotes(x)[0])
				require.Regexp(t, `^line \d: #tell the joke$`, quotes(x)[1])
				require.Empty(t, scenetest.WithAttr(scene.Draw(x.Model), "data-act", string(action.CopyLink)))
				require.Empty(t, scenetest.WithAttr(scene.Draw(x.Model), "data-act", string(action.ShareAs)))
				x.Act(action.CloseDialog)
			}

			x.Act(action.Share)
			press(t, x, "share-anyway")
			require.Empty(t, quotes(x))
			_, fragment, _ := strings.Cut(x.Dialogs.Current.Values[x.Share.Links()[0]], "#")
			shared, _, _, err := link.UnwrapLesson(fragment)
			require.NoError(t, err)
			require.Contains(t, shared, "The node is back. # remind them of the exam")
			require.Contains(t, shared, "#tell the joke")
		}
	}
}

func TestShareAsksOnlyAboutNewLines(t *testing.T) {
	t.Parallel()
	x := editing(t, strayLesson)
	x.Act(action.Share)
	require.Len(t, press(t, x, "share-anyway"), 1, "the link is copied")
	x.Act(action.CloseDialog)
	require.Len(t, sent(t, x, action.Share, ""), 1)
	x.Act(action.CloseDialog)

	x.Act(action.EditScript)
	x.Send(app.EditorInput{Text: strings.Replace(strayLesson, "say The", "say Hello. # wave\nsay The", 1)})
	require.Empty(t, sent(t, x, action.Share, ""))
	require.Equal(t, []string{"line 4: say Hello. # wave"}, quotes(x))
}

func TestFilesForStudentsWaitForTheAnswer(t *testing.T) {
	t.Parallel()
	for id, text := range map[action.ID]string{
		action.SaveSharedLesson: strayLesson, action.HandoutSVG: strayLesson, action.HandoutPNG: strayLesson, action.SaveChallenge: strayChallenge,
	} {
		x := dropping(t, text)
		require.Empty(t, sent(t, x, id, ""), id)
		require.Len(t, quotes(x), 2, id)
		require.Len(t, press(t, x, "share-anyway"), 1, id)
		require.False(t, x.Dialogs.IsOpen(), id)
	}
	require.Len(t, sent(t, dropping(t, strayLesson), action.SaveLesson, ""), 1, "the author's own copy")
}

func TestTheQuestionLeadsToTheLineInTheEditor(t *testing.T) {
	t.Parallel()
	for _, text := range []string{strayLesson, strayChallenge} {
		for _, x := range []*pagetest.Tab{editing(t, text), dropping(t, text)} {
			x.Act(action.Share)
			require.Empty(t, press(t, x, "share-edit"))
			require.False(t, x.Dialogs.IsOpen())
			require.True(t, x.Editor.Open)
			require.Equal(t, text, x.Editor.Text)
			require.Equal(t, 4, x.Editor.Line())
		}
	}
}

// People also share a page by copying its address.
func TestOnlyAStudentsAddressHasTextThatLooksLikeAComment(t *testing.T) {
	t.Parallel()
	for _, text := range []string{strayLesson, strings.Replace(strayLesson, "# private\n", "", 1), strayChallenge} {
		require.Empty(t, dropping(t, text).Fragment, text)
		x := editing(t, text)
		x.Act(action.LoadDraft)
		require.Empty(t, x.Fragment, text)
		hash := x.TraceHash()
		x = x.Reload()
		require.Empty(t, x.Fragment, text)
		require.Equal(t, hash, x.TraceHash(), text)

		x.Act(action.Share)
		press(t, x, "share-anyway")
		_, fragment, _ := strings.Cut(x.Dialogs.Current.Values[x.Share.Links()[0]], "#")
		student := pagetest.NewBrowser().Open(t, "", fragment)
		require.Equal(t, fragment, student.Fragment, text)
		require.Equal(t, fragment, student.Reload().Fragment, text)
	}
}

func TestAStudentHandsInAResultWithoutAnsweringTheQuestion(t *testing.T) {
	t.Parallel()
	x := dropping(t, strayChallenge)
	x.Challenges.SetPlayer("Kim")
	require.NoError(t, x.Move("campaign 2"))
	x.Act(action.Share)
	require.Contains(t, scenetest.Words(x.Model, "card"), "Hand in your result")
	require.Len(t, quotes(x), 2)
	require.Len(t, press(t, x, string(action.SaveResult)), 1)
}
