package main

import (
	"cmp"
	"maps"
	"os"
	"regexp"
	"runtime"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/tools/internal/translation"
	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/scene"
	"glassraft/wasm/vdom"
	"glassraft/web"
)

// TestThePageInChineseShowsNoEnglish finds texts that bypass the catalogue. Texts that merely lack a translation don't fail it.
func TestThePageInChineseShowsNoEnglish(t *testing.T) {
	suite.FullOnly(t, "draws the whole course")
	var all texts
	faults := all.addCode("../..")
	require.NoError(t, faults, "every template must fit its values")
	require.NoError(t, all.addFiles("../.."))
	catalogues, _ := translation.Catalogues(os.DirFS("../../web")) // Another test reports the faults.
	chinese := catalogues["zh-Hans"]
	t.Attr("missing-translations", strconv.Itoa(fillGaps(chinese, all.list)))
	say.Use(chinese)
	defer say.Use(nil)
	runtime.GC()                                      // The extractor's garbage would set the size of the heap.
	defer debug.SetGCPercent(debug.SetGCPercent(400)) // Drawing makes much garbage.
	for _, part := range []struct {
		name  string
		visit func(*reader)
	}{
		{"pages", visitPages}, {"dialogs", visitDialogs}, {"lessons", visitLessons}, {"challenges", visitChallenges}, {"runs", visitRuns},
	} {
		t.Run(part.name, func(t *testing.T) {
			r := newReader(t)
			part.visit(r)
			t.Attr("texts", strconv.Itoa(len(r.read)))
			require.Greater(t, len(r.read), 100, "the visit has missed the page")
			for _, words := range slices.Sorted(maps.Keys(r.english)) {
				t.Errorf("%q in %s", words, r.english[words])
			}
		})
	}
}

func TestTheReaderFindsEnglish(t *testing.T) {
	r := newReader(t)
	r.open("a page without a catalogue")
	require.Greater(t, len(r.english), 20)
	for text, want := range map[string]string{
		"S1 votes for S2.": "votes for", "S1 发送了 a heartbeat。": "a heartbeat", "丢失 (too late)": "too late",
		"S1 向 S2 发送 MsgApp。": "", "领导人选举（leader election）": "", "S1 S2": "",
	} {
		require.Equal(t, want, englishIn(text), text)
	}
}

// fillGaps gives each text that lacks a translation a placeholder with the same values, and returns their number.
func fillGaps(c say.Catalogue, list []*text) (missing int) {
	for _, t := range list {
		key, english := translation.Key(t.Message), cmp.Or(t.MsgIdPlural, t.MsgId)
		if t.MsgIdPlural == "" {
			key = t.MsgId // A lesson falls back on the text without a context.
		}
		switch {
		case c[key] != "":
		case translation.HasWords(english):
			c[key] = "缺" + strings.Join(translation.Names(english), "缺") + "译"
			missing++
		default:
			c[key] = english
		}
	}
	return missing
}

var (
	// twoWords is what counts as English: two words in a row, of which the second is in lower case.
	twoWords = regexp.MustCompile(`\b[A-Za-z][a-z’']* [a-z]+\b`)
	// mayStay matches what is English on purpose.
	mayStay = regexp.MustCompile(strings.Join([]string{
		`[（，][A-Za-z][A-Za-z ,/’'-]*。?）|（[A-Za-z][A-Za-z ,/’'-]*，`, // an English term in Chinese brackets
		`\b(set|append|get|cas|del|delete) [a-z]+( [a-z]+)?`,       // a request
		`not found|error: stale.*(higher one|…)`,                   // the state machine's answers
		`[a-z-]+=\S+| = \w+ and `,                                  // an option or a condition of a script
		`\S+ (\d+ )?is out of range[^。”]*`,                         // the library's panics
	}, "|"))
)

// englishIn returns the first English in a text, or "".
func englishIn(text string) string {
	if !twoWords.MatchString(text) {
		return ""
	}
	return twoWords.FindString(mayStay.ReplaceAllString(text, "…"))
}

// reader uses the page, and notes the English on it.
type reader struct {
	*app.Model
	t       *testing.T
	place   string            // what the page shows, for the failure's message
	read    map[string]bool   // every text so far
	english map[string]string // the English words, and where each was first seen

	painter *scene.Painter
	drawn   map[string]*vdom.Group // the last version of each group
	isCode  map[string]bool        // the elements that hold code, data or references, by their keys
}

func newReader(t *testing.T) *reader {
	return &reader{t: t, read: map[string]bool{}, english: map[string]string{}}
}

var lessons, challenges = web.Lessons(), web.Challenges()

// open opens a new page with three nodes.
func (r *reader) open(place string) {
	m, err := app.New(core.Defaults(), 3)
	require.NoError(r.t, err)
	m.Course.Lessons, m.Course.Challenges, m.Appearance.ReducedMotion = lessons, challenges, true
	r.Model, r.place, r.painter, r.drawn, r.isCode = m, place, &scene.Painter{}, map[string]*vdom.Group{}, map[string]bool{}
	r.look()
}

// look reads the texts and the readable attributes of the page.
func (r *reader) look() {
	for _, group := range r.painter.Draw(r.Model) {
		if r.drawn[group.Key()] == group {
			continue
		}
		r.drawn[group.Key()] = group
		for _, e := range (vdom.Scene{group}).All() {
			isCode := r.isCode[e.Parent] || slices.Contains([]string{"code", "pre", "kbd", "textarea"}, e.Tag) ||
				strings.HasPrefix(e.Key, "lesson.see.") || // References have the titles of English works.
				slices.Contains(e.Attrs, vdom.Attr{Name: "translate", Value: "no"})
			if r.isCode[e.Key] = isCode; !isCode {
				r.check(e.Text, e.Key)
			}
			for _, a := range e.Attrs {
				if slices.Contains(readableAttributes, a.Name) {
					r.check(a.Value, e.Key)
				}
			}
		}
	}
}

func (r *reader) check(text, key string) {
	if r.read[text] {
		return
	}
	r.read[text] = true
	if words := englishIn(text); words != "" && r.english[words] == "" {
		r.english[words] = r.place + ", " + key + ": " + text
	}
}
