package e2e_test

import (
	"bytes"
	"encoding/json"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/tools/e2e"
	"glassraft/tools/internal/words"
	"glassraft/web"
)

// The made-up translation puts each text between these marks.
const (
	translatedStart = "‹"
	translatedEnd   = "›"
)

// fakeTranslation returns a made-up translation of everything that the page and one lesson say.
func fakeTranslation(t *testing.T, lesson web.Lesson) []byte {
	t.Helper()
	text, err := web.Words.ReadFile("page.words")
	require.NoError(t, err)
	said := map[string]string{}
	for _, piece := range words.ParseOriginal(string(text)) {
		said[piece] = translatedStart + piece + translatedEnd
	}
	file, err := script.Parse(lesson.Text)
	require.NoError(t, err)
	form := regexp.MustCompile(`(?m)^(\S+ )(.*)\n= \n`)
	texts, err := words.TranslateLesson(file, form.ReplaceAllString(script.Words(file), "$1$2\n= "+translatedStart+"$2"+translatedEnd+"\n"))
	require.NoError(t, err)
	maps.Copy(said, texts)
	content, err := json.Marshal(said)
	require.NoError(t, err)
	return content
}

// translatedPage opens the page on a site that offers the made-up translation as the given language.
func translatedPage(t *testing.T, lesson web.Lesson, language, query string) *page {
	t.Helper()
	harness, err := startOnce()
	require.NoError(t, err)
	index, err := os.ReadFile(filepath.Join(harness.Dir, "index.html"))
	require.NoError(t, err)
	translated := bytes.Replace(index, []byte(`data-languages=""`), []byte(`data-languages="`+language+` words.xx.json"`), 1)
	require.False(t, bytes.Equal(index, translated))
	content := fakeTranslation(t, lesson)
	return startPageAt(t, e2e.Overrides{
		"/":              func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(translated) },
		"/words.xx.json": func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(content) },
	}, query, viewport(1440, 900), reducedMotion)
}

// untranslated is JavaScript that lists the English texts on the page that are outside the marks. It ignores elements
// that match a selector.
const untranslated = `((unspoken) => {
	const bare = (text) => {
		for (let before = ""; before !== text;) { // marks may be nested
			before = text;
			text = text.replace(/‹[^‹›]*›/g, "");
		}
		return /[A-Za-z]{2}/.test(text.replace(/(set|append) [a-z]\b|S\d+|§[\d.]+|c\d|[^\s]*->[\s\S]*/g, ""));
	};
	const found = [];
	const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
	while (texts.nextNode()) {
		const {parentElement} = texts.currentNode;
		const data = parentElement.closest("[data-names]")?.textContent ?? texts.currentNode.data; // names.js splits a sentence
		if (parentElement.closest(unspoken) === null && bare(data)) {
			found.push(data);
		}
	}
	for (const name of glassraftHost.translatedAttributes) {
		for (const element of document.querySelectorAll("[" + name + "]")) {
			if (bare(element.getAttribute(name))) {
				found.push(name + ": " + element.getAttribute(name));
			}
		}
	}
	return found;
})`

// untranslatedSelector finds the selector in patch.js for elements that are not translated.
var untranslatedSelector = regexp.MustCompile(`const untranslated = ("[^"]+")`)

// requireTranslated checks that nothing on the page is in English, except requests and values, which are never
// translated.
func (p *page) requireTranslated(where string) {
	p.t.Helper()
	patch, err := web.Files.ReadFile("src/patch.js")
	require.NoError(p.t, err)
	unspoken := untranslatedSelector.FindSubmatch(patch)
	require.NotNil(p.t, unspoken)
	english := evaluate[[]string](p, untranslated+"("+string(unspoken[1])+` + ", script, noscript")`)
	english = slices.DeleteFunc(english, func(text string) bool { return strings.TrimSpace(text) == "Glassraft" })
	require.Empty(p.t, english, where)
}

// If every text has a translation, everything on the page is translated. The engine itself knows nothing about
// languages.
func TestEverythingIsTranslated(t *testing.T) {
	t.Parallel()
	i := slices.IndexFunc(web.Lessons(), func(l web.Lesson) bool { return l.Name == "slow-follower" }) // its messages contain all sorts of entries
	lesson := web.Lessons()[i]
	p := translatedPage(t, lesson, "xx", "?lang=xx")
	require.Equal(t, "xx", evaluate[string](p, "document.documentElement.lang"))
	p.requireTranslated("the intro")
	p.call("pause()")
	p.requireTranslated("at the start")
	require.Equal(t, "one\rtwo", evaluate[string](p, `glassraftHost.translate("one\rtwo")`), "a text may contain any character")
	p.press("play")
	for range 40 {
		p.press("next")
	}
	p.requireTranslated("after forty events")
	for _, menu := range []string{"Cluster", "Run", "View"} {
		p.press("menu." + menu)
		p.requireTranslated("menu " + menu)
		p.key(kb.Escape)
	}
	for _, key := range []string{"?", "s"} {
		p.key(key)
		p.requireTranslated("dialog " + key)
		p.press("dialog-close")
	}
	p.clickNode(1)
	p.requireTranslated("inspector")
	evaluate[any](p, `location.hash = "lesson.`+lesson.Name+`.1"`)
	p.waitText("lesson-title", translatedStart+lesson.Title+translatedEnd)
	for !p.lessonEnds() {
		p.requireTranslated("lesson, " + p.text("lesson-step"))
		p.press("lesson-next")
	}
	require.True(t, p.exists("lesson-end"))
}

func TestSlowMissingTranslationFallsBackToEnglish(t *testing.T) {
	t.Parallel()
	for name, query := range map[string]string{"the browser’s": "", "another": "?lang=yy", "none": "?lang="} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := translatedPage(t, web.Lessons()[0], "xx", query)
			require.Equal(t, "en", evaluate[string](p, "document.documentElement.lang"))
			require.NotContains(t, evaluate[string](p, "document.body.textContent"), translatedStart)
		})
	}
}

// A translation for a region is only for people who ask for that region. One without a region is for every region.
func TestALanguageOfARegion(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct{ language, query, want string }{
		"the region":     {"xx-YY", "?lang=xx-YY", "xx-YY"},
		"another region": {"xx-YY", "?lang=xx-ZZ", "en"},
		"no region":      {"xx-YY", "?lang=xx", "en"},
		"any region":     {"xx", "?lang=xx-YY", "xx"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := translatedPage(t, web.Lessons()[0], row.language, row.query)
			require.Equal(t, row.want, evaluate[string](p, "document.documentElement.lang"))
		})
	}
}
