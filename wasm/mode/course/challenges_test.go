package course_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/link"
	"glassraft/wasm/mode/course"
	"glassraft/web"
)

var threeChallenges = []web.Challenge{
	{Name: "elect", Kind: web.KindVotes, After: "vote"}, {Name: "erase", Kind: web.KindLogs}, {Name: "tie", Kind: web.KindVotes},
}

func TestWhatFollowsAChallengeDependsOnWhatTheReaderHasRead(t *testing.T) {
	t.Parallel()
	m := course.Model{Lessons: twoChapters, Challenges: threeChallenges}
	onward := func(name string) (names []string) {
		for _, way := range m.NextLinks(name) {
			names = append(names, way.Arg)
		}
		return names
	}
	require.Equal(t, []string{"erase"}, onward("elect"))
	m.RecordRead("vote")
	require.Equal(t, []string{"crash", "erase"}, onward("elect"))
	require.Empty(t, onward(""), "a teacher's challenge")
	m.RecordRead("crash")
	require.Equal(t, []string{"write", "erase"}, onward("elect"), "the next lesson that is still unread")
	m.RecordRead("write")
	require.Equal(t, []string{"erase"}, onward("elect"), "the reader has read the whole path")
	m.RecordSolved("elect", 5)
	require.Equal(t, []string{"erase"}, onward("tie"), "the first unsolved one")
	require.Equal(t, []string{"tie", "erase"}, []string{m.FeaturedChallenges()[0].Name, m.FeaturedChallenges()[1].Name})
}

func TestTheLastChallengeOfTheHourLeadsToItsEnding(t *testing.T) {
	t.Parallel()
	m := course.Model{Lessons: twoChapters, Challenges: []web.Challenge{{Name: "lose", After: "write"}}}
	m.RecordRead("quiz") // It follows the hour.
	require.Empty(t, m.NextLinks("lose"))
	m.RecordRead("write")
	require.Equal(t, action.ShowEnding, m.NextLinks("lose")[0].ID)
}

func TestAChallengeWaitsForTheList(t *testing.T) {
	t.Parallel()
	var m course.Model
	var window browser.Window
	place := course.ChallengePlace{Name: "elect", Link: true}
	for _, failure := range []string{"offline", ""} {
		_, err := m.FindChallenge(place, &window)
		require.NoError(t, err)
		require.Equal(t, []browser.Request{browser.FetchFile{Path: web.ChallengesIndex}}, window.TakeRequests())
		early, _ := m.TakePendingChallenge()
		require.Zero(t, early)
		m.Store(course.File{Path: web.ChallengesIndex, Error: failure, Content: []byte(`[{"name": "elect"}]`)})
		pending, err := m.TakePendingChallenge()
		require.Equal(t, place, pending)
		require.Equal(t, failure != "", err != nil)
	}
	for _, name := range []string{"gone", "", "<b>"} {
		_, err := m.FindChallenge(course.ChallengePlace{Name: name, Link: true}, &window)
		require.ErrorIs(t, err, link.ErrBroken)
		require.NotContains(t, err.Error(), "<")
	}
}
