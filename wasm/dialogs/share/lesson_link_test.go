package share_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/link"
	"glassraft/wasm/dialogs/share"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/mode/lesson/player"
	"glassraft/wasm/picture/panels"
	"glassraft/web"
)

// lessonLink returns a link with a text, which need not be a lesson.
func lessonLink(t *testing.T, text string, step int) string {
	t.Helper()
	l, err := link.WrapLesson(script.MeaningsToday, text)
	require.NoError(t, err)
	return l.At(step)
}

func TestOwnLessonIsSharedByLink(t *testing.T) {
	t.Parallel()
	text := strings.Replace(web.Template, "My lesson", "Wer führt? 🙂", 1)
	x := pagetest.Written(t, text)
	x.Act(action.LessonNext)
	x.Act(action.Share)
	shared := x.Dialogs.Current.Values[share.ValueLesson]
	address, fragment, _ := strings.Cut(shared, "#")
	require.Equal(t, "https://example.org/", address)
	require.Regexp(t, `^lesson1\.2\.[0-9]+\.[A-Za-z0-9_-]*[A-Za-z0-9]$`, fragment)

	y := pagetest.NewBrowser().Open(t, "", fragment, pagetest.WithoutMotion)
	require.Empty(t, y.Notices.Current.Text)
	require.Equal(t, "Wer führt? 🙂", y.Lessons.Player().Title())
	require.Equal(t, regexp.MustCompile(`(?m)^#.*\n`).ReplaceAllString(text, ""), y.Lessons.Player().Text())
	require.Equal(t, x.Lessons.Player().Slide(), y.Lessons.Player().Slide())
	require.Equal(t, "S1 has the shortest timeout. What will it do?", y.Lessons.Player().Slide().Question)
	require.Equal(t, x.TraceHash(), y.TraceHash())
	require.Equal(t, panels.TabLesson, y.Panels.Tab)
	y.Act(action.LessonAnswer, "1")
	y.Act(action.LessonNext)
	require.True(t, y.Lessons.Player().Slide().Prediction.Correct)

	y.Act(action.Share)
	require.Equal(t, strings.Replace(shared, "lesson1.2.", "lesson1.3.", 1), y.Dialogs.Current.Values[share.ValueLesson], "the lesson can be shared again")
}

const commented = "# private 1\nglassraft 1\ntitle L\nadd-nodes 3 voters=(1,2,3)\n# private 2\nsay Hello.\n  # private 7\n  #1 is text.\n \u200b#\u00a0private 8\n" +
	"# private 3\n  campaign 1\n\n \u200b # private 4\nsay Bye.\n# private 5\n\u00a0say The end.\n# private 6"

func TestEveryLinkToALessonOmitsItsComments(t *testing.T) {
	t.Parallel()
	x := pagetest.Written(t, commented)
	x.Act(action.LessonNext)
	x.Act(action.Share)
	x.Window.TakeRequests()
	require.NoError(t, x.Update(app.Act{ID: action.ShareAs, Arg: share.WayQRCode}))
	code, values := x.Window.TakeRequests()[0].(browser.DrawQRCode).Text, x.Dialogs.Current.Values
	for _, address := range []string{values[share.ValueLesson], values[share.ValueStart], values[share.ValueEmbed], code, "#" + x.Fragment} {
		_, fragment, _ := strings.Cut(address, "#")
		fragment, _, _ = strings.Cut(fragment, `"`)
		text, _, _, err := link.UnwrapLesson(fragment)
		require.NoError(t, err)
		require.NotContains(t, text, "private")

		y := pagetest.NewBrowser().Open(t, "", lessonLink(t, text, 2), pagetest.WithoutMotion)
		require.Equal(t, x.Lessons.Player().Slide(), y.Lessons.Player().Slide())
		require.Equal(t, x.TraceHash(), y.TraceHash())
		require.Equal(t, x.Lessons.Player().Steps(), y.Lessons.Player().Steps())
		require.Contains(t, y.Lessons.Player().TextAt(1), "#1 is text.")
		require.False(t, y.Share.OmitsComments())
	}
}

func TestTheAuthorKeepsTheSpeakersNotes(t *testing.T) {
	t.Parallel()
	for name, x := range map[string]*pagetest.Tab{
		"the editor":    pagetest.Written(t, commented),
		"a link of 1.5": pagetest.NewBrowser().Open(t, "", lessonLink(t, commented, 1), pagetest.WithoutMotion),
	} {
		x = x.Reload().Reload()
		require.Contains(t, x.Lessons.Notes(nil).Notes, "private 2\nprivate 7\nprivate 8", name)
		require.NotContains(t, x.Lessons.Notes(nil).Now, "private", name)
		text, _, _, err := link.UnwrapLesson(x.Fragment)
		require.NoError(t, err)
		require.NotContains(t, text, "private", name)

		x.Act(action.Share)
		require.NoError(t, x.Update(app.Act{ID: action.SaveLesson}))
		require.NoError(t, x.Update(app.Act{ID: action.SaveSharedLesson}))
		files := x.Window.TakeRequests()
		full, shared := files[0].(browser.Download), files[1].(browser.Download)
		require.Equal(t, script.WithMark(text, script.MeaningsToday), string(shared.Bytes))
		require.NotEqual(t, full.Name, shared.Name)
		y := pagetest.Animated(t)
		require.NoError(t, y.Update(app.FileOpened{Name: full.Name, Content: full.Bytes}))
		require.Equal(t, x.Lessons.Notes(nil), y.Lessons.Notes(nil), name)
	}
}

// An author shares the lesson after playing it to the end. Students get it from the start, without the answers.
func TestOwnLessonIsSharedFromItsStart(t *testing.T) {
	t.Parallel()
	x := pagetest.Written(t, web.Template)
	x.Act(action.Share)
	require.Equal(t, []string{share.ValueLesson, share.ValueLink}, x.Share.Links(), "the first step is the start")
	x.Act(action.CloseDialog)
	x.Act(action.ScriptRunToEnd)
	require.True(t, x.Lessons.Player().Slide().Finished)
	x.Act(action.Share)
	require.Equal(t, []string{share.ValueStart, share.ValueLesson, share.ValueLink}, x.Share.Links())
	copied := x.Clip[len(x.Clip)-1].Text
	require.Equal(t, x.Dialogs.Current.Values[share.ValueStart], copied)
	require.Contains(t, x.Dialogs.Current.Values[share.ValueEmbed], strings.TrimPrefix(copied, "https://example.org/"))

	_, fragment, _ := strings.Cut(copied, "#")
	y := pagetest.NewBrowser().Open(t, "", fragment, pagetest.WithoutMotion)
	require.Equal(t, 1, y.Lessons.Player().Slide().Step)
	require.False(t, y.Lessons.Player().Slide().Finished)

	z := pagetest.NewBrowser().Open(t, "", "lesson.first-election.3", pagetest.WithoutMotion)
	z.Act(action.Share)
	require.Equal(t, []string{share.ValueLesson, share.ValueStart, share.ValueLink}, z.Share.Links(), "a lesson of the course is shared at its step")
	require.Equal(t, "https://example.org/#lesson.first-election.1", z.Dialogs.Current.Values[share.ValueStart])
}

// A page that already shows another run saves it, and opens the step of the link or the nearest one.
func TestLinkToAnOwnLessonOpensAtItsStep(t *testing.T) {
	t.Parallel()
	for step, want := range map[int]int{-1: 1, 1: 1, 3: 3, 4: 4, 99: 4} {
		m := pagetest.Animated(t)
		require.NoError(t, m.Update(app.OpenLink{Fragment: lessonLink(t, web.Template, step)}))
		require.Equal(t, want, m.Lessons.Player().Slide().Step)
	}
}

func TestLinkToAnOwnLessonSurvivesChatAndMail(t *testing.T) {
	t.Parallel()
	fragment := lessonLink(t, web.Template, 3)
	for name, changed := range map[string]string{
		"a full stop":     fragment + ".",
		"a bracket":       fragment + ")",
		"broken lines":    fragment[:70] + "\r\n> " + fragment[70:],
		"an early break":  fragment[:3] + "\r\n> " + fragment[3:],
		"percent-encoded": strings.ReplaceAll(fragment, ".", "%2E"),
		"twice":           strings.ReplaceAll(fragment, ".", "%252E"),
		"a parameter":     fragment + "?utm_source=mail",
	} {
		m := pagetest.Animated(t)
		require.NoError(t, m.Update(app.OpenLink{Fragment: changed}), name)
		require.Equal(t, web.Template, m.Lessons.Player().Text(), name)
		require.Equal(t, 3, m.Lessons.Player().Slide().Step, name)
	}
}

func TestHostileLinksToLessonsAreRefused(t *testing.T) {
	t.Parallel()
	good := lessonLink(t, web.Template, 2)
	changed := []byte(good)
	changed[len(good)/2] ^= 1
	unmarked, err := link.WrapLesson(script.MeaningsUnknown, "glassraft 1\nadd-nodes 3 voters=(1,2,3)\n")
	require.NoError(t, err)
	for _, row := range []struct{ name, fragment, want string }{
		{"another version", "lesson2.1.4.AAAA", "it was made by another version of Glassraft"},
		{"no step", "lesson1.", "it was damaged on its way"},
		{"no length", "lesson1.2.", "it was damaged on its way"},
		{"a huge step", "lesson1.99999999999999999999.4.AAAA", "it was damaged on its way"},
		{"nothing in it", "lesson1.1.0.", "it was damaged on its way"},
		{"cut short", good[:len(good)-9], "it has been cut short ("},
		{"a letter changed", string(changed), "it was damaged on its way"},
		{"a script behind our word", "lesson1.<img src=x onerror=alert(1)>", "it was damaged on its way"},
		{"oversize", "lesson1.1.200000." + strings.Repeat("A", 200_000), "it has 200017 characters, but the limit is 100000"},
		{"no script", lessonLink(t, "<script>alert(1)</script>", 1), "this release of Glassraft cannot read its lesson"},
		{"no cluster", lessonLink(t, "glassraft 1\nconfig election-tick=-1\nsay A\n", 1), "this release of Glassraft cannot read its lesson"},
		{"no lesson in a link of release 1.7", unmarked.At(1), "it holds no lesson"},
		{"no text", lessonLink(t, "\xff", 1), "it was damaged on its way"},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			m := pagetest.Animated(t)
			hash := m.TraceHash()
			require.ErrorIs(t, m.Update(app.OpenLink{Fragment: row.fragment}), link.ErrBroken)
			require.Contains(t, m.Notices.Current.Text, "This link cannot be opened: "+row.want)
			require.Less(t, len(m.Notices.Current.Text), 160)
			require.NotContains(t, m.Notices.Current.Text, "<", "the message has no text from the link")
			require.Empty(t, m.Notices.Error, "the error appears only once")
			require.Equal(t, hash, m.TraceHash())
			require.False(t, m.Lessons.IsOpen())
		})
	}
}

func TestLinkToALessonForEverStops(t *testing.T) {
	t.Parallel()
	for name, limits := range map[string]player.Limits{
		"too much work":   {Events: 1_000, Work: 5_000},
		"too many events": {Events: 5, Work: 1_000_000},
	} {
		t.Run(name, func(t *testing.T) {
			m := pagetest.Animated(t)
			m.Lessons.Limits = limits
			requireLessonStops(t, m, "tick 1 count=1000\n")
		})
	}
	if suite.IsFull() { // The real limits take seconds to reach.
		requireLessonStops(t, pagetest.Animated(t), "tick 1 count=1000000\n")
	}
}

// requireLessonStops opens a lesson that repeats a line a thousand times, and requires that it stops within the first few.
func requireLessonStops(t *testing.T, m *app.Model, line string) {
	text := "glassraft 1\nadd-nodes 1 voters=(1)\n" + strings.Repeat(line, 1_000) + "say At last.\n"
	err := m.Update(app.OpenLink{Fragment: lessonLink(t, text, 1)})
	require.ErrorContains(t, err, "the script has reached the limit for running in one go")
	require.Less(t, m.Lessons.Player().Cursor(), 20)
}

func TestLessonTooLongForALinkIsAFile(t *testing.T) {
	t.Parallel()
	var b strings.Builder
	b.WriteString(web.Template)
	random := uint32(1)
	for i := range 2_500 {
		if i%50 == 0 {
			b.WriteString("\nsay More.\n")
		}
		random = random*1_664_525 + 1_013_904_223
		fmt.Fprintf(&b, "  %x%x\n", random, random*2_654_435_761)
	}
	_, err := link.WrapLesson(script.MeaningsToday, b.String())
	require.ErrorIs(t, err, link.ErrLessonTooLong)
	x := pagetest.Written(t, b.String())
	x.Act(action.Share)
	require.Empty(t, x.Dialogs.Current.Values[share.ValueLesson])
	require.NoError(t, x.Update(app.Act{ID: action.SaveLesson}))
	requests := x.Window.TakeRequests()
	require.Len(t, requests, 1)
	file := requests[0].(browser.Download)
	require.Equal(t, "My lesson.txt", file.Name)
	y := pagetest.Animated(t)
	require.NoError(t, y.Update(app.FileOpened{Name: file.Name, Content: file.Bytes}))
	require.Equal(t, x.Lessons.Player().Slide(), y.Lessons.Player().Slide())
}

// Any system can save the file of a lesson, whatever its title.
func TestFileNameOfALesson(t *testing.T) {
	t.Parallel()
	x := pagetest.Written(t, strings.Replace(web.Template, "title My lesson", `title Read/write: who "wins"?`, 1))
	require.NoError(t, x.Update(app.Act{ID: action.SaveLesson}))
	requests := x.Window.TakeRequests()
	require.Equal(t, "Read_write_ who _wins__.txt", requests[len(requests)-1].(browser.Download).Name)
}

// A reload brings back a lesson outside the course like one of the course.
func TestReloadBringsTheOwnLessonBack(t *testing.T) {
	t.Parallel()
	x := pagetest.Written(t, web.Template)
	x.Act(action.LessonNext)
	x.Act(action.LessonNext)
	y := x.Reload()
	require.Equal(t, x.TraceHash(), y.TraceHash())
	require.Equal(t, x.Lessons.Player().Slide(), y.Lessons.Player().Slide())
	require.Equal(t, panels.TabLesson, y.Panels.Tab)
	require.Equal(t, x.Run, y.Run, "it is the same run")
	require.Empty(t, pagetest.Buttons(y.Notices.Current))

	require.NoError(t, y.Do("crash 1"))
	z := y.Reload()
	require.Equal(t, y.TraceHash(), z.TraceHash())
	require.True(t, z.Lessons.Player().LeftScript(), "the reader is still on their own branch")
	require.Equal(t, 3, z.Lessons.Player().Slide().Step)
	require.Equal(t, web.Template, z.Lessons.Player().Text())
}

func TestFrameShowsWhatTheLinkLeadsTo(t *testing.T) {
	t.Parallel()
	for page, want := range map[string]string{
		"https://example.org/":                      "https://example.org/embed.html",
		"https://example.org/raft/index.html":       "https://example.org/raft/embed.html",
		"http://127.0.0.1:8080/embed.html?a=1&copy": "http://127.0.0.1:8080/embed.html?a=1&amp;copy",
	} {
		x := pagetest.NewBrowser().Open(t, "", "lesson.2a.3", pagetest.WithoutMotion, func(b *app.Start) { b.Window.Address = page })
		x.Act(action.Share)
		frame := x.Dialogs.Current.Values[share.ValueEmbed]
		require.Contains(t, frame, `<iframe src="`+want+`#lesson.`+x.Lessons.Player().Lesson+`.3" title="Glassraft" `)
		require.Contains(t, frame, ` name="glassraft-player `+x.Window.TabID, "so that it finds its run after a reload")
		x.Act(action.CopyLink, share.ValueEmbed)
		require.Equal(t, frame, x.Clip[len(x.Clip)-1].Text)
		x.Send(app.Copied{Text: frame, Done: true})
		require.Equal(t, share.ValueEmbed, x.Dialogs.Current.Values[share.ValueCopied])
	}
	x := pagetest.NewBrowser().Open(t, "", "", pagetest.WithoutMotion, func(b *app.Start) { b.Window.Address = "file:///home/me/index.html" })
	x.Act(action.Share)
	require.Empty(t, x.Dialogs.Current.Values[share.ValueEmbed], "no other page could load it")
}

func TestCodeIsDrawnWhereTheLinkFits(t *testing.T) {
	t.Parallel()
	x := pagetest.NewBrowser().Open(t, "", "lesson.2a.3", pagetest.WithoutMotion)
	x.Act(action.Share)
	shared := x.Dialogs.Current.Values[share.ValueLesson]
	x.Window.TakeRequests()
	require.NoError(t, x.Update(app.Act{ID: action.ShareAs, Arg: share.WayQRCode}))
	require.Equal(t, []browser.Request{browser.DrawQRCode{Text: shared}}, x.Window.TakeRequests(), "the code has the short link")
	x.Send(app.QRCodeDrawn{Text: "another", Code: "-4 -4 29 29|M0 0h1v1H0z"})
	require.Empty(t, x.Dialogs.Current.Values[share.ValueQRCode])
	x.Send(app.QRCodeDrawn{Text: shared, Error: "The export could not be loaded."})
	require.Equal(t, "The export could not be loaded.", x.Dialogs.Current.Error)
	x.Send(app.QRCodeDrawn{Text: shared, Code: "-4 -4 29 29|M0 0h1v1H0z"})
	require.Empty(t, x.Dialogs.Current.Error)
	require.NoError(t, x.Update(app.Act{ID: action.ShareAs, Arg: share.WayQRCode}))
	require.Empty(t, x.Dialogs.Current.Values[share.ValueWay], "a second click closes it")
	x.Act(action.CloseDialog)

	require.NoError(t, x.Session.Load("glassraft 1\n"+pagetest.Three+"campaign 1\nstabilize\n"+strings.Repeat("propose 1 set x 1\nstabilize\n", 200)))
	x.Send(app.Scrub{Index: 1})
	x.Act(action.Crash, "2") // A script's link would lose the first branch.
	x.Act(action.Share)
	require.Greater(t, len(x.Dialogs.Current.Values[share.ValueLink]), share.QRCodeLengthMax)
	x.Window.TakeRequests()
	require.NoError(t, x.Update(app.Act{ID: action.ShareAs, Arg: share.WayQRCode}))
	require.Empty(t, x.Window.TakeRequests(), "the link is too long for a phone to read its code")
}
