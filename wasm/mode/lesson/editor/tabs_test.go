package editor_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/dialogs/share"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/scene"
	"glassraft/web"
)

const (
	firstVersion  = "glassraft 1\ntitle Quorums\nadd-nodes 3 voters=(1,2,3)\nsay One.\ncampaign 1\nsay Two.\n"
	secondVersion = "glassraft 1\ntitle Majorities\nadd-nodes 3 voters=(1,2,3)\nsay One.\ncampaign 1\nsay Two.\nsay Three.\n"
)

// reviseElsewhere edits the newest draft in another tab, and closes that tab.
func reviseElsewhere(t *testing.T, b *pagetest.Browser, text string) {
	y := b.Open(t, "", "")
	y.Act(action.ResumeDraft)
	typeIn(y, text)
	y.Close()
}

func TestPresentAndShareUseADraftThatAnotherTabHasEdited(t *testing.T) {
	t.Parallel()
	for _, isLoaded := range []bool{false, true} {
		for _, isNotified := range []bool{false, true} {
			for _, id := range []action.ID{action.TogglePresenting, action.Share} {
				x := writing(t, pagetest.NewBrowser(), firstVersion)
				if isLoaded {
					x.Act(action.LoadDraft)
				}
				reviseElsewhere(t, x.Browser, secondVersion)
				if isNotified {
					x.Browser.Notify()
				}
				x.Act(id)
				if id == action.Share && isLoaded {
					require.Contains(t, scenetest.Words(x.Model, ""), "without your later changes")
					require.Empty(t, x.Clip, "the link to the older text isn't copied")
					x.Act(action.Share, share.Edited)
					require.Len(t, x.Clip, 1)
				}
				require.Equal(t, secondVersion, x.Lessons.Player().Text(), "%s, loaded: %t, notified: %t", id, isLoaded, isNotified)
				require.Equal(t, []string{secondVersion}, textsOf(x))
			}
		}
	}
}

func TestASavedRunOfAnEarlierVersionSaysSo(t *testing.T) {
	t.Parallel()
	x := writing(t, pagetest.NewBrowser(), firstVersion)
	x.Act(action.LoadDraft)
	require.NoError(t, x.Do("crash 2"))
	x.Close()
	reviseElsewhere(t, x.Browser, secondVersion)

	y := x.Browser.Open(t, "", "")
	y.Act(action.OpenSavedRun, x.Run)
	y.Act(action.ReturnToScript)
	y.Act(action.Share)
	require.Contains(t, scenetest.Words(y.Model, ""), "without your later changes")
	y.Act(action.CloseDialog)
	y.Act(action.TogglePresenting)
	require.Contains(t, y.Notices.Current.Text, "differs")
	y.Send(app.Act(y.Notices.Current.Buttons[0].Act))
	require.Equal(t, secondVersion, y.Editor.Text)
}

func TestAnotherLessonIsNoLaterVersion(t *testing.T) {
	t.Parallel()
	x := writing(t, pagetest.NewBrowser(), firstVersion)
	x.Act(action.LoadDraft)
	writing(t, x.Browser, secondVersion)
	x.Browser.Notify()
	x.Act(action.TogglePresenting)
	require.Equal(t, firstVersion, x.Lessons.Player().Text())
	require.Empty(t, x.Notices.Current.Text)
}

func TestSharingAChallengeMentionsItsLaterVersion(t *testing.T) {
	t.Parallel()
	x := writing(t, pagetest.NewBrowser(), web.ChallengeTemplate)
	x.Act(action.LoadDraft)
	later := web.ChallengeTemplate + "# later\n"
	reviseElsewhere(t, x.Browser, later)
	x.Act(action.Share)
	require.Contains(t, scenetest.Words(x.Model, ""), "without your later changes")
	x.Act(action.Share, share.Edited)
	require.Equal(t, later, x.Challenges.Source().Text)
	require.NotContains(t, scenetest.Words(x.Model, ""), "without your later changes")
}

func TestSharingALaterVersionWithAnErrorShowsTheError(t *testing.T) {
	t.Parallel()
	x := writing(t, pagetest.NewBrowser(), firstVersion)
	x.Act(action.LoadDraft)
	reviseElsewhere(t, x.Browser, firstVersion+"sya Three.\n")
	x.Act(action.Share)
	x.Act(action.Share, share.Edited)
	require.False(t, x.Dialogs.IsOpen())
	require.Equal(t, 7, x.Editor.ErrorLine)
}

func TestSharingADraftWithAnErrorShowsTheErrorAfterAReload(t *testing.T) {
	t.Parallel()
	for _, text := range []string{firstVersion, web.ChallengeTemplate} {
		before := writing(t, pagetest.NewBrowser(), text+"sya Three.\n")
		x := before.Reload()
		x.Send(app.RestoreDraft{Draft: before.Draft})
		err := x.Update(app.Act{ID: action.Share})
		x.RunRequests()
		require.Empty(t, x.Clip)
		require.ErrorContains(t, err, "sya")
		require.False(t, x.Dialogs.IsOpen())
	}
}

func TestShareCopiesNothingIfTheLinkLacksTheEditorsScript(t *testing.T) {
	t.Parallel()
	x := writing(t, pagetest.NewBrowser(), "glassraft 1\nadd-nodes 2\n")
	x.Act(action.Share)
	require.Contains(t, scenetest.Words(x.Model, ""), "The text in your editor is not part of this.")
	require.Empty(t, x.Clip)
	x.Act(action.CopyLink)
	require.Len(t, x.Clip, 1)
}

func TestAReopenedTabShowsTheNewestVersion(t *testing.T) {
	t.Parallel()
	reopen := func(x *pagetest.Tab) *pagetest.Tab {
		again := x.Browser.Open(t, "", "")
		again.Send(app.RestoreDraft{Draft: x.Draft})
		return again
	}
	x := writing(t, pagetest.NewBrowser(), firstVersion)
	x.Close()
	reviseElsewhere(t, x.Browser, secondVersion)
	x = reopen(x)
	require.Equal(t, secondVersion, x.Editor.Text)
	require.Equal(t, []string{secondVersion}, textsOf(x))

	x.Browser.Room = 1
	typeIn(x, secondVersion+"say Four.\n")
	x.Close()
	require.Equal(t, secondVersion+"say Four.\n", reopen(x).Editor.Text, "the stored version is older")
}

func TestAKeystrokeInAnOutdatedTextFieldKeepsBothVersions(t *testing.T) {
	t.Parallel()
	x := writing(t, pagetest.NewBrowser(), firstVersion)
	reviseElsewhere(t, x.Browser, firstVersion+"say Three.\n")
	x.Browser.Notify()
	x.Browser.NowMs++
	x.Send(app.EditorInput{Text: firstVersion + "#", Shown: firstVersion})
	require.Equal(t, []string{firstVersion + "#", firstVersion + "say Three.\n"}, textsOf(x))
}

func TestSavedRunsTellsVersionsOfADraftApart(t *testing.T) {
	t.Parallel()
	b := pagetest.NewBrowser()
	writing(t, b, firstVersion)
	writing(t, b, web.Template)
	x := writing(t, b, strings.Replace(firstVersion, "say Two.", "say Two, and a few words more than a row has room for.", 1))
	x.Act(action.ListSavedRuns)
	var about []string
	for _, row := range x.Editor.Rows() {
		about = append(about, scenetest.TextIn(scene.Draw(x.Model), "kept."+row.ID+".about"))
	}
	require.Regexp(t, `^version 2 of 2, with “say Two, and a few .*”, draft of 6 lines`, about[0])
	require.NotContains(t, about[1], "version")
	require.Contains(t, about[2], "version 1 of 2, with “say Two.”, draft of 6 lines")
}

func TestDeletingFromAnotherTabsTextKeepsOneDraft(t *testing.T) {
	t.Parallel()
	x := writing(t, pagetest.NewBrowser(), firstVersion)
	y := x.Browser.Open(t, "", "")
	y.Act(action.ResumeDraft)
	typeIn(y, firstVersion+"say Threee")
	x.Browser.Notify()
	x.Browser.NowMs++
	x.Send(app.EditorInput{Text: firstVersion + "say Three", Shown: x.Editor.Text})
	x.Browser.Notify()
	require.Equal(t, []string{firstVersion + "say Three"}, textsOf(x))
	require.Equal(t, x.Editor.Text, y.Editor.Text)
}

// shareWords returns the words of the Share dialog.
func shareWords(x *pagetest.Tab) string {
	x.Act(action.Share)
	defer x.Act(action.CloseDialog)
	return scenetest.Words(x.Model, "")
}

func TestBothSidesOfAConflictMentionTheOtherUntilItIsDeleted(t *testing.T) {
	t.Parallel()
	for _, text := range []string{firstVersion, web.ChallengeTemplate} {
		x := writing(t, pagetest.NewBrowser(), text)
		y := x.Browser.Open(t, "", "")
		y.Act(action.ResumeDraft)
		typeIn(x, text+"# x\n")
		typeIn(y, text+"# y\n")
		x.Browser.Notify()
		for _, tab := range []*pagetest.Tab{x, y} {
			require.Contains(t, shareWords(tab), "another version")
			if text == firstVersion {
				tab.Act(action.TogglePresenting)
				require.Contains(t, tab.Notices.Current.Text, "another version")
				tab.Act(action.TogglePresenting)
			}
		}
		y.Act(action.DeleteDraft, x.Editor.DraftID())
		y.Notices.Dismiss()
		require.NotContains(t, shareWords(y), "another version")
	}
}

func TestALaterVersionIsFoundWhateverHasChanged(t *testing.T) {
	t.Parallel()
	const rewritten = "glassraft 1\ntitle Elections\nadd-nodes 5 voters=(1,2,3,4,5)\nsay Uno.\ncampaign 2\nsay Dos.\n"
	long := firstVersion + strings.Repeat("say More.\n", 20)
	for name, edits := range map[string][]string{
		"revised":      {firstVersion, rewritten},
		"pasted over":  {long, rewritten},
		"emptied":      {long, "", rewritten},
		"both in turn": {long, long + "#", rewritten},
	} {
		x := writing(t, pagetest.NewBrowser(), edits[0])
		x.Act(action.LoadDraft)
		x = x.Reload()
		y := x.Browser.Open(t, "", "")
		y.Act(action.ResumeDraft)
		for _, text := range edits[1:] {
			typeIn(y, text)
		}
		require.NotContains(t, shareWords(y), "instead", name)
		require.Contains(t, shareWords(x), "without your later changes", name)
		x.Close()

		z := x.Browser.Open(t, "", "")
		z.Act(action.OpenSavedRun, x.Run)
		z.Act(action.Share, share.Edited)
		require.Equal(t, rewritten, z.Lessons.Player().Text(), name)
	}
}

func TestTwoLessonsFromTheTemplateAreUnrelated(t *testing.T) {
	t.Parallel()
	elections := web.Template + "say Elections.\n"
	x := writing(t, pagetest.NewBrowser(), elections)
	writing(t, x.Browser, web.Template+"say Snapshots.\n")
	require.NotContains(t, shareWords(x), "instead")

	x.Act(action.NewLesson)
	typeIn(x, web.Template+"say Leases.\n")
	x.Act(action.CloseEditor)
	require.NotContains(t, shareWords(x), "instead")
	x.Act(action.TogglePresenting)
	require.Equal(t, elections, x.Lessons.Player().Text())
}

func TestEditingALessonFromAFileMakesALaterVersion(t *testing.T) {
	t.Parallel()
	x := pagetest.NewBrowser().Open(t, "", "")
	x.Send(app.FileOpened{Name: "lesson.txt", Content: []byte(firstVersion)})
	x.Act(action.EditScript)
	typeIn(x, secondVersion)
	x.Act(action.CloseEditor)
	require.Contains(t, shareWords(x), "without your later changes")
}

func TestALaterVersionOfADraftOfRelease17IsFound(t *testing.T) {
	t.Parallel()
	x := writing(t, pagetest.NewBrowser(), firstVersion)
	x.Act(action.LoadDraft)
	x.Close()
	for id, value := range x.Browser.Runs {
		x.Browser.Runs[id] = regexp.MustCompile(`,"lineage":"[^"]*"`).ReplaceAllString(value, "")
	}
	reviseElsewhere(t, x.Browser, secondVersion)
	y := x.Browser.Open(t, "", "")
	y.Act(action.OpenSavedRun, x.Run)
	require.Contains(t, shareWords(y), "without your later changes")
}

func TestADraftFollowsAnotherTabAfterTheClockWasSetBack(t *testing.T) {
	t.Parallel()
	x := writing(t, pagetest.NewBrowser(), firstVersion)
	x.Browser.NowMs -= 60_000
	reviseElsewhere(t, x.Browser, secondVersion)
	x.Browser.Notify()
	require.Equal(t, secondVersion, x.Editor.Text)
	require.Equal(t, []string{secondVersion}, textsOf(x))
}
