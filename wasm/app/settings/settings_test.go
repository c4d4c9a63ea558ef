package settings_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app/settings"
	"glassraft/wasm/internal/apptest"
	"glassraft/wasm/mode/course"
)

// recordWrites returns the values that a page will write to the storage.
func recordWrites(page *apptest.Page) *[]string {
	var values []string
	page.Window.Store = func(_, value string) bool {
		values = append(values, value)
		return true
	}
	return &values
}

func TestChoicesComeBackAtTheNextVisit(t *testing.T) {
	t.Parallel()
	page := apptest.New(t)
	lessons, saved := &course.Model{}, recordWrites(page)
	m := settings.New(page.Window, page.Appearance, page.Session, lessons)
	m.Load("", false)
	m.Save()
	require.Empty(t, *saved, "nothing has changed")
	page.Appearance.Theme, page.Appearance.ReducedMotion, page.Session.Speed = "dark", true, 5
	lessons.RecordProgress("a-write", course.Progress{Step: 2, Steps: 9})
	m.Save()
	require.Len(t, *saved, 1)

	next, nextLessons := apptest.New(t), &course.Model{}
	m = settings.New(next.Window, next.Appearance, next.Session, nextLessons)
	m.Load((*saved)[0], false)
	require.Equal(t, "dark", next.Appearance.Theme)
	require.True(t, next.Appearance.ReducedMotion)
	require.Equal(t, 5, next.Session.Speed)
	require.Equal(t, "a-write:2/9", nextLessons.EncodeProgress())
}

func TestOnlyValidSettingsApplyAndAreWrittenBack(t *testing.T) {
	t.Parallel()
	const defaults = `{"version":1,"theme":"","contrast":false,"motion":"","speed":10,"lessons":""}`
	const chosen = `{"version":1,"theme":"light","contrast":true,"motion":"on","speed":0,"byEvents":true,"lessons":"a:1/2"}`
	for name, row := range map[string]struct {
		stored, want  string
		reducedMotion bool
	}{
		"all differ":           {chosen, chosen, false},
		"all are the defaults": {defaults, defaults, true},
		"another version":      {strings.Replace(chosen, "1", "2", 1), defaults, true},
		"a wrong type":         {`{"version":1,"theme":"dark","speed":"fast"}`, defaults, true},
		"unknown values":       {`{"version":1,"theme":"pink","speed":7,"step":"event"}`, defaults, true},
	} {
		page := apptest.New(t)
		page.Session.ByEvents = false
		saved := recordWrites(page)
		m := settings.New(page.Window, page.Appearance, page.Session, &course.Model{})
		m.Load(row.stored, true)
		require.Equal(t, row.reducedMotion, page.Appearance.ReducedMotion, name)
		page.Appearance.NoCharacterKeys = true
		m.Save()
		m.Save()
		require.Equal(t, []string{strings.Replace(row.want, "}", `,"noKeys":true}`, 1)}, *saved, name)
	}
}

func TestTwoTabsLoseNothing(t *testing.T) {
	t.Parallel()
	storage := map[string]string{}
	open := func() (*apptest.Page, *course.Model, func()) {
		page, list := apptest.New(t), &course.Model{}
		page.Window.Stored = func(key string) string { return storage[key] }
		page.Window.Store = func(key, value string) bool {
			storage[key] = value
			return true
		}
		m := settings.New(page.Window, page.Appearance, page.Session, list)
		m.Load(storage[settings.Key], false)
		return page, list, func() { m.Save() }
	}
	storage[settings.Key] = `{"version":1,"speed":10,"step":"event","lessons":"a:1/9 b:1/9"}`
	one, listOne, saveOne := open()
	two, listTwo, saveTwo := open()
	one.Appearance.Theme = "dark"
	listOne.DecodeProgress("a:9/9*")
	listOne.RecordSolved("elect", 5)
	saveOne()
	two.Appearance.HighContrast = true
	for _, word := range []string{"b:2/9", "b:3/9"} {
		listTwo.DecodeProgress(word)
		listTwo.RecordSolved("elect", 7)
		saveTwo()
	}

	next, list, _ := open()
	moves, _ := list.SolvedIn("elect")
	require.Equal(t, []any{"dark", true, "a:9/9* b:3/9", 5}, []any{next.Appearance.Theme, next.Appearance.HighContrast, list.EncodeProgress(), moves})

	storage[settings.Key] = `{"version":1,"lessons":"a:1/9"}` // as a tab with an earlier release writes it
	_, list, _ = open()
	progress, _ := list.ProgressIn("a")
	require.True(t, progress.Done)
}
