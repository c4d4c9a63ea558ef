package e2e_test

import (
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"glassraft/tools/e2e"
	"glassraft/web"
)

// The site gets a catalogue of two texts, so that this test depends on no translation.
func TestLanguageMenuSwitchesAndKeepsTheLesson(t *testing.T) {
	t.Parallel()
	harness, err := startOnce()
	require.NoError(t, err)
	index, err := os.ReadFile(filepath.Join(harness.Dir, "index.html"))
	require.NoError(t, err)
	index = regexp.MustCompile(`data-languages="[^"]*"`).ReplaceAll(index, []byte(`data-languages="zh-Hans zh.json"`))
	var fetched, reloaded atomic.Bool
	var visits atomic.Int32
	p := startPageAt(t, e2e.Overrides{
		"/": func(w http.ResponseWriter, r *http.Request) {
			if strings.Contains(r.Header.Get("Accept"), "text/html") { // The page also fetches itself, to look for an update.
				visits.Add(1)
			}
			_, _ = w.Write(index)
		},
		"/zh.json": func(w http.ResponseWriter, _ *http.Request) {
			fetched.Store(true)
			reloaded.Store(visits.Load() > 1)
			w.Header().Set("Cache-Control", "no-store")
			_, _ = w.Write([]byte(`{"Language": "语言", "Learn": "学习"}`))
		},
	}, "?lang=en#lesson.first-election.3", viewport(390, 844), reducedMotion)
	p.WaitUntil(t, "glassraft.lesson()?.step === 3")
	require.False(t, fetched.Load(), "an English visitor fetches no catalogue")

	p.clickOnly(testID("language"))
	require.Equal(t, []string{"English", "简体中文"}, p.texts(".languages button"))
	require.Contains(t, p.text("languages"), "made by a model")
	p.SendKeys(t, kb.Escape, 0)
	require.False(t, p.visible(".languages"))

	p.clickOnly(testID("language"))
	evaluate[any](p, "void "+query(testID("language-zh-Hans"))+".click()")
	// WaitNavigation could end at the change of the address that precedes the reload. So wait until the new document fetches the catalogue.
	require.Eventually(t, reloaded.Load, 2*time.Minute, 20*time.Millisecond)
	p.WaitUntil(t, "globalThis.glassraft?.lesson?.()?.step === 3")
	require.Equal(t, "zh-Hans", evaluate[string](p, "document.documentElement.lang"))
	require.Equal(t, "语言", p.attribute("language", "aria-label"), "JavaScript translates index.html")
	require.Equal(t, "学习", p.texts(".places .name")[0], "Go translates the rest")
	require.Empty(t, evaluate[string](p, "location.search"), "the browser remembers the choice")
	require.Equal(t, 390, evaluate[int](p, "document.documentElement.scrollWidth"))
}

func (p *page) chooseChinese() {
	p.t.Helper()
	p.clickOnly(testID("language"))
	evaluate[any](p, "void "+query(testID("language-zh-Hans"))+".click()")
}

func TestSlowLanguageSwitchesOnAFirstVisitToTheCourse(t *testing.T) {
	t.Parallel()
	s := newChangingHost(t)
	s.setResponder(withoutHTTPCache(asBuilt))
	p := s.open(t, "#course")
	asked := len(s.requests())
	p.chooseChinese()
	lessons := s.file(t, web.LessonsIndex).Name
	hasReloaded := func() bool { return slices.Contains(s.requests()[asked:], lessons) }
	require.Eventually(t, hasReloaded, 2*time.Minute, 20*time.Millisecond)
	p.WaitReady(t)
	require.Equal(t, "zh-Hans", evaluate[string](p, "document.documentElement.lang"))
	require.Equal(t, "#course", evaluate[string](p, "location.hash"))
}

func TestSlowALanguageThatDoesNotLoadIsReported(t *testing.T) {
	t.Parallel()
	s := newChangingHost(t)
	p := s.openCached(t)
	s.setResponder(down)
	p.chooseChinese()
	p.waitText("offline", "中文翻译未能加载")

	p.Navigate(t, p.URL+"?lang=zh#course")
	p.WaitReady(t)
	p.waitText("offline", "The translation did not load")
	require.True(t, p.visible(testID("offline")))
}
