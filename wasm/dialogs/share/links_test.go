package share_test

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
	"fmt"
	"hash/crc32"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/dialog"
	"glassraft/wasm/app/link"
	"glassraft/wasm/dialogs/share"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
)

// linked returns a page with some events, and the fragment of its link.
func linked(t testing.TB, events int) (*app.Model, string) {
	t.Helper()
	m := pagetest.Animated(t)
	require.NoError(t, m.Forward(events))
	fragment, err := m.Share.Fragment()
	require.NoError(t, err)
	return m, fragment
}

// bytesLink returns a link that contains any bytes.
func bytesLink(b []byte) string {
	text := base64.RawURLEncoding.EncodeToString(b)
	return fmt.Sprintf("run1.%d.%s", len(text), text)
}

// scriptLink returns a link that contains any script.
func scriptLink(text string) string {
	var lines []byte
	for line := range strings.Lines(text) {
		lines = append(append(lines, 0), line...)
	}
	sum := crc32.ChecksumIEEE([]byte(text))
	out := bytes.NewBuffer([]byte{byte(sum >> 24), byte(sum >> 16), byte(sum >> 8), byte(sum)})
	w, _ := flate.NewWriter(out, flate.BestCompression)
	_, _ = w.Write(lines)
	_ = w.Close()
	return bytesLink(out.Bytes())
}

func TestLinkHoldsTheRunAndThePlace(t *testing.T) {
	t.Parallel()
	for events := range 60 {
		m, _ := linked(t, events)
		require.NoError(t, m.Back(events/3))
		fragment, err := m.Share.Fragment()
		require.NoError(t, err)
		require.Regexp(t, `^run4\.[0-9]+\.[A-Za-z0-9_-]*[A-Za-z0-9]$`, fragment)
		back := pagetest.Animated(t)
		require.NoError(t, back.Update(app.OpenLink{Fragment: fragment}))
		require.Equal(t, m.TraceHash(), back.TraceHash())
		require.Equal(t, m.Session.Frame.Event, back.Session.Frame.Event)
		require.Equal(t, m.Session.Total(), back.Session.Total())
	}
}

func TestLinkSurvivesChatAndMail(t *testing.T) {
	t.Parallel()
	m, fragment := linked(t, 50)
	encoded := regexp.MustCompile(`[.0-9_-]`).ReplaceAllStringFunc(fragment, func(s string) string { return fmt.Sprintf("%%%02X", s[0]) })
	broken := regexp.MustCompile(`.{40}`)
	for name, changed := range map[string]string{
		"a full stop":               fragment + ".",
		"a bracket and a full stop": fragment + ").",
		"an angle":                  fragment + ">",
		"a comma and a space":       fragment + ", ",
		"quotes":                    "\"" + fragment + "\u201d",
		"a tracking parameter":      fragment + "?utm_source=mail&x=1",
		"the word behind it":        fragment + "and",
		"white space":               " \t" + fragment + "\r\n",
		"percent-encoded":           encoded,
		"twice":                     strings.ReplaceAll(encoded, "%", "%25"),
		"lower case":                regexp.MustCompile(`%..`).ReplaceAllStringFunc(encoded, strings.ToLower),
		"broken lines":              broken.ReplaceAllString(fragment, "$0\r\n"),
		"broken lines, encoded":     broken.ReplaceAllString(fragment, "$0%0D%0A"),
		"quoted lines":              broken.ReplaceAllString(fragment, "$0\n> "),
		"quoted-printable":          broken.ReplaceAllString(fragment, "$0=\n"),
		"soft hyphens":              broken.ReplaceAllString(fragment, "$0\u00ad"),
		"no width":                  broken.ReplaceAllString(fragment, "$0\u200b"),
	} {
		back := pagetest.Animated(t)
		require.NoError(t, back.Update(app.OpenLink{Fragment: changed}), name)
		require.Equal(t, m.TraceHash(), back.TraceHash(), name)
	}
}

// If this release behaves differently from a link's run, the link opens up to that event.
func TestLinkOpensUpToWhatDiffers(t *testing.T) {
	t.Parallel()
	m := pagetest.Animated(t)
	link := scriptLink("config seed=1\nadd-nodes 1 voters=(1)\ncampaign 1\ndeliver 9.9\nprocess-ready 1\n")
	require.NoError(t, m.Update(app.OpenLink{Fragment: link}))
	require.Equal(t, 2, m.Session.Total())
	require.Equal(t, "This run opens only up to event 2. From the next one on, “deliver 9.9”, this release of Glassraft behaves differently. The saved run itself hasn't changed.", m.Notices.Current.Text)
}

// Whatever a link contains, the page answers with one plain sentence and does not change.
func TestHostileLinksAreRefused(t *testing.T) {
	t.Parallel()
	const begin = "config seed=1\nadd-nodes 1 voters=(1)\n"
	_, good := linked(t, 30)
	changed := []byte(good)
	changed[len(good)/2] ^= 1
	for _, row := range []struct{ name, fragment, want string }{
		{"nothing of ours", "top", "the part after its # has an unknown beginning"},
		{"another version", "run5.4.AAAA", "it was made by another version of Glassraft"},
		{"no length", "run1.", "it was damaged on its way"},
		{"no number", "run1.x.AAAA", "it was damaged on its way"},
		{"a huge length", "run1.99999999999999999999.AAAA", "it was damaged on its way"},
		{"cut short", good[:len(good)-9], "it has been cut short ("},
		{"a letter changed", string(changed), "it was damaged on its way"},
		{"a script", "<script>alert(1)</script>", "the part after its # has an unknown beginning"},
		{"a script behind our word", "run1.<img src=x onerror=alert(1)>", "it was damaged on its way"},
		{"a script as a run", bytesLink([]byte("<script>alert(1)</script>")), "it was damaged on its way"},
		{"a script as an event", scriptLink(begin + "<script>alert(1)</script>\n"), "it was damaged on its way"},
		{"oversize", "run1.200000." + strings.Repeat("A", 200_000), "it has 200012 characters, but the limit is 100000"},
		{"an encoding without end", "run1.4." + strings.Repeat("%25", 20_000), "it has been cut short"},
		{"a bomb", scriptLink(strings.Repeat("\n", 1<<20)), "its run would take too long to do again"},
		{"too many nodes", scriptLink("config seed=1\nadd-nodes 1000000\n"), "it was damaged on its way"},
		{"no cluster", scriptLink("config seed=1 election-tick=-1\n"), "it was damaged on its way"},
	} {
		t.Run(row.name, func(t *testing.T) {
			m := pagetest.Animated(t)
			hash := m.TraceHash()
			require.ErrorIs(t, m.Update(app.OpenLink{Fragment: row.fragment}), link.ErrBroken)
			require.Contains(t, m.Notices.Current.Text, "This link cannot be opened: "+row.want)
			require.Less(t, len(m.Notices.Current.Text), 160)
			require.NotContains(t, m.Notices.Current.Text, "\n")
			require.NotContains(t, m.Notices.Current.Text, "<", "the message has no text from the link")
			require.Empty(t, m.Notices.Error, "the error appears only once")
			require.Equal(t, hash, m.TraceHash())
		})
	}
}

func TestLinkToARunForEverIsRefused(t *testing.T) {
	suite.FullOnly(t, "takes seconds")
	t.Parallel()
	m := pagetest.Animated(t)
	hash := m.TraceHash()
	text := "config seed=1\nadd-nodes 1 voters=(1)\n" + strings.Repeat("tick 1 count=1000000\n", 400)
	require.ErrorIs(t, m.Update(app.OpenLink{Fragment: scriptLink(text)}), link.ErrBroken)
	require.Contains(t, m.Notices.Current.Text, "its run would take too long to do again")
	require.Equal(t, hash, m.TraceHash())
}

func TestSharingSaysWhetherItCopied(t *testing.T) {
	t.Parallel()
	x := pagetest.NewBrowser().Open(t, "", "")
	require.NoError(t, x.Forward(10))
	x.Act(action.Share)
	link := x.Dialogs.Current.Values[share.ValueLink]
	require.True(t, strings.HasPrefix(link, "https://example.org/#run4."), link)
	require.Equal(t, []browser.Copy{{Text: link}}, x.Clip)
	require.Empty(t, x.Dialogs.Current.Values[share.ValueCopied], "not before the browser says so")
	x.Send(app.Copied{Text: link})
	require.Equal(t, "no", x.Dialogs.Current.Values[share.ValueCopied])
	x.Act(action.CopyLink)
	require.Len(t, x.Clip, 2)
	require.Empty(t, x.Dialogs.Current.Values[share.ValueCopied])
	x.Send(app.Copied{Text: "another", Done: true})
	require.Empty(t, x.Dialogs.Current.Values[share.ValueCopied])
	x.Send(app.Copied{Text: link, Done: true})
	require.Equal(t, share.ValueLink, x.Dialogs.Current.Values[share.ValueCopied])
	x.Act(action.CloseDialog)
	x.Send(app.Copied{Text: link, Done: true})
	x.Send(app.Act{ID: action.CopyLink})
	require.NotEmpty(t, x.Notices.Error)
}

func TestRunTooLongForALinkIsAFile(t *testing.T) {
	t.Parallel()
	x := pagetest.NewBrowser().Open(t, "", "")
	var b strings.Builder
	b.WriteString("glassraft 1\nconfig seed=1\nadd-nodes 1 voters=(1)\n")
	random := uint32(1)
	for range 1_500 {
		random = random*1_664_525 + 1_013_904_223
		fmt.Fprintf(&b, "propose 1 set k%d %x%x\n", random%97, random, random*2_654_435_761)
	}
	require.NoError(t, x.Session.Load(b.String()))
	_, err := x.Share.Fragment()
	require.ErrorIs(t, err, link.ErrRunTooLong)
	x.Act(action.Share)
	require.Equal(t, dialog.Share, x.Dialogs.Current.Kind)
	require.Empty(t, x.Dialogs.Current.Values[share.ValueLink])
	require.Empty(t, x.Clip)
	require.NoError(t, x.Update(app.Act{ID: action.SaveRun}))
	requests := x.Window.TakeRequests()
	require.Len(t, requests, 1)
	back := pagetest.Animated(t)
	require.NoError(t, back.Navigation.OpenFile("run.graft", requests[0].(browser.Download).Bytes))
	require.Equal(t, x.TraceHash(), back.TraceHash())
}

// FuzzFragment checks that no link causes a panic, that a run which opens can be shared
// and opened again, and that a link which does not open changes nothing.
func FuzzFragment(f *testing.F) {
	_, good := linked(f, 30)
	f.Add(good, "")
	f.Add(good[:50], "")
	f.Add("run1.12.AAAAAAAAAAAA", "")
	f.Add("run1.%31%32.AAAA AAAA AAAA", "")
	f.Add("run1.0.", "")
	f.Add("", "config seed=1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nprocess-ready 1\nat 2\n")
	f.Add("", "config seed=1\nadd-nodes 1 voters=(1)\ntick 1 count=99\nat 1\npropose 1 \"<b>\"\n")
	first := pagetest.Animated(f)
	hash := first.TraceHash()
	f.Fuzz(func(t *testing.T, fragment, text string) {
		if text != "" {
			fragment = scriptLink(text)
		}
		m := pagetest.Animated(t)
		if err := m.Update(app.OpenLink{Fragment: fragment}); err != nil {
			require.ErrorIs(t, err, link.ErrBroken)
			require.Equal(t, hash, m.TraceHash())
			require.Len(t, m.Session.Frame.Nodes, 3)
			return
		}
		again, err := m.Share.Fragment()
		if err != nil {
			require.ErrorIs(t, err, link.ErrRunTooLong)
			return
		}
		back := pagetest.Animated(t)
		require.NoError(t, back.Update(app.OpenLink{Fragment: again}))
		require.Equal(t, m.TraceHash(), back.TraceHash())
		require.Equal(t, m.Session.Frame.Event, back.Session.Frame.Event)
	})
}

// Nobody else can open the links of a page that this computer serves.
func TestLinksThatOpenOnlyHere(t *testing.T) {
	t.Parallel()
	for page, want := range map[string]bool{
		"file:///home/glassraft.html": true, "http://127.0.0.1:8080/": true, "http://localhost/raft/": true, "http://[::1]:8080/": true,
		"https://example.org/raft/": false, "http://192.168.0.7:8080/": false, "https://example.org/?127.": false,
	} {
		x := pagetest.NewBrowser().Open(t, "", "", func(begin *app.Start) { begin.Window.Address = page })
		require.Equal(t, want, x.Model.Window.IsLocal(), page)
	}
}

// A page that is a single file has no other pages.
func TestPageIsAFile(t *testing.T) {
	t.Parallel()
	x := pagetest.NewBrowser().Open(t, "", "", func(begin *app.Start) { begin.Window.Address = "file:///home/glassraft.html" })
	for _, id := range []string{"notes", "teaching", "differences", "lesson-help", "offline"} {
		require.NotContains(t, pagetest.Enabled(x.Model), action.ID(id))
	}
}

func TestALocalLinkComesWithTheWayToASinglePage(t *testing.T) {
	t.Parallel()
	for address, isLocal := range map[string]bool{"http://127.0.0.1:8080/": true, "file:///home/me/demo.html": true, "https://example.org/": false} {
		x := pagetest.NewBrowser().Open(t, "", "", pagetest.WithoutMotion, func(s *app.Start) { s.Window.Address = address })
		x.Act(action.Share)
		require.Equal(t, isLocal, strings.Contains(scenetest.Words(x.Model, ""), "glassraft build -single demo.html -open FILE"), address)
	}
}
