package intro_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
)

func TestTheIntroIsOfferedUntilTheUserActs(t *testing.T) {
	t.Parallel()
	for name, msg := range map[string]app.Msg{
		"the offer itself": app.Act{ID: action.StartIntro}, "an action": app.Act{ID: action.Next}, "a key": app.Key{Key: "ArrowRight"}, "a link": app.OpenLink{Fragment: "lesson.1a.1"},
		"a file": app.FileOpened{Content: []byte("glassraft 1\n")}, "the timeline": app.Scrub{Index: 0},
	} {
		m, err := app.New(core.Defaults(), 3)
		require.NoError(t, err)
		m.Course.Lessons = slices.Clone(pagetest.CourseLessons)
		m.Session.Play()
		require.NoError(t, m.Update(app.Animate{ElapsedMs: 16}))
		require.NoError(t, m.Update(app.Resize{Root: "stage"}))
		require.True(t, m.Navigation.OffersIntro())
		_ = m.Update(msg)
		require.False(t, m.Navigation.OffersIntro(), name)
	}
}

func TestWhatIsRefusedKeepsTheOffer(t *testing.T) {
	t.Parallel()
	m, err := app.New(core.Defaults(), 3)
	require.NoError(t, err)
	require.Error(t, m.Update(app.FileOpened{Name: "empty.txt"}))
	require.True(t, m.Navigation.OffersIntro())
}

func TestTheAPIEndsTheOffer(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name   string
		do     func(*app.Model) error
		leaves bool
	}{
		{"do", func(m *app.Model) error { return m.Do("campaign 1") }, true},
		{"forward", func(m *app.Model) error { return m.Forward(1) }, true},
		{"back", func(m *app.Model) error { return m.Back(1) }, true},
		{"seek", func(m *app.Model) error { return m.Seek(0) }, true},
		{"a bad command", func(m *app.Model) error { return m.Do("camapign 1") }, false},
		{"steps that cannot be", func(m *app.Model) error { return m.Forward(-1) }, false},
		{"steps back that cannot be", func(m *app.Model) error { return m.Back(-1) }, false},
		{"a place that is not there", func(m *app.Model) error { return m.Seek(99) }, false},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			m, err := app.New(core.Defaults(), 3)
			require.NoError(t, err)
			m.Course.Lessons = slices.Clone(pagetest.CourseLessons)
			require.Equal(t, row.leaves, row.do(m) == nil)
			require.Equal(t, row.leaves, !m.Navigation.OffersIntro())
		})
	}
}
