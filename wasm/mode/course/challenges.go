package course

import (
	"slices"
	"strings"

	"glassraft/core/say"
	"glassraft/core/script"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/link"
	"glassraft/web"
)

const challengeLinkPrefix = "challenge."

// ChallengeLink returns the fragment of the link to a challenge of the course.
func ChallengeLink(name string) string { return challengeLinkPrefix + name }

// ParseChallengeLink returns the name in a link to a challenge of the course, or false for any other fragment.
func ParseChallengeLink(fragment string) (name string, is bool) {
	name, is = strings.CutPrefix(fragment, challengeLinkPrefix)
	return trimPunctuation(name), is
}

// ChallengePlace identifies a challenge that the user wants to open.
type ChallengePlace struct {
	Name string
	Link bool // the request comes from a link
}

// FindChallenge returns a challenge. If the challenges are not loaded yet, it requests them and returns the zero value without an
// error; once they are loaded, TakePendingChallenge returns the place. It returns link.ErrBroken if a link names no challenge.
func (m *Model) FindChallenge(at ChallengePlace, window *browser.Window) (web.Challenge, error) {
	c := m.Challenge(at.Name)
	switch {
	case len(m.Challenges) == 0 && at.Name != "":
		m.pending, m.pendingChallenge = nil, at
		m.FetchChallenges(window)
		return c, nil
	case c.Name != "":
		return c, nil
	case !at.Link:
		return c, ErrGone
	case !script.IsStepName(at.Name): // anyone can make a link, so quote the name only if it is well-formed
		return c, say.Error("{failure}: there is no challenge of this name here", link.ErrBroken)
	}
	return c, say.Error("{failure}: there is no challenge “{name}” here", link.ErrBroken, say.Verbatim(at.Name))
}

// PendingChallenge returns the name of the challenge that TakePendingChallenge will return, or "" if there is none.
func (m *Model) PendingChallenge() string { return m.pendingChallenge.Name }

// TakePendingChallenge is like TakePending, for a challenge. It returns the zero value if there is none.
func (m *Model) TakePendingChallenge() (at ChallengePlace, err error) {
	if m.challengesLoading {
		return at, nil
	}
	at, m.pendingChallenge = m.pendingChallenge, at
	if len(m.Challenges) == 0 && at.Name != "" {
		err = say.Error("the challenges could not be loaded: {reason}", m.ChallengesError)
	}
	return at, err
}

// FetchChallenges requests the challenges if they are not loaded yet.
func (m *Model) FetchChallenges(window *browser.Window) {
	if len(m.Challenges) == 0 && !m.challengesLoading {
		m.challengesLoading, m.ChallengesError = true, ""
		window.Send(browser.FetchFile{Path: web.ChallengesIndex})
	}
}

// Challenge returns the challenge with a name, or the zero value if there is none or the challenges are not loaded.
func (m *Model) Challenge(name string) web.Challenge {
	for _, c := range m.Challenges {
		if c.Name == name {
			return c
		}
	}
	return web.Challenge{}
}

// NextChallenge returns the next unsolved challenge after the named one, wrapping around at the end of the list. It
// returns the zero value if all the others are solved, or if the named challenge is not in the course.
func (m *Model) NextChallenge(name string) web.Challenge {
	if i := slices.IndexFunc(m.Challenges, func(c web.Challenge) bool { return c.Name == name }); i >= 0 {
		for _, c := range slices.Concat(m.Challenges[i+1:], m.Challenges[:i]) {
			if _, solved := m.SolvedIn(c.Name); !solved {
				return c
			}
		}
	}
	return web.Challenge{}
}

// NextLink is a button that leads to a lesson or a challenge.
type NextLink struct {
	action.Invocation
	Label say.Text // such as "Next lesson"
	Title string   // the title of the lesson or challenge
}

// NextLinks returns up to two links to offer after a challenge, the primary link first. If the reader has read the
// lesson that prepares for the challenge, the first link leads to the ending if that lesson ends the path. Otherwise it
// leads to the next lesson if that is unread, skipping any lessons of the path that are already read. This link should
// be offered even before the challenge is solved. The other link leads to the next unsolved challenge.
func (m *Model) NextLinks(name string) (links []NextLink) {
	lesson := m.Challenge(name).After
	next := m.NextLesson(lesson)
	for next.IsShort && m.hasRead(next.Name) && !m.EndsPath(next.Name) {
		next = m.NextLesson(next.Name)
	}
	switch {
	case next.Name == "" || !m.hasRead(lesson):
	case m.EndsPath(lesson):
		links = append(links, NextLink{action.Invocation{ID: action.ShowEnding}, "Finish the hour", "That was Raft."})
	case !m.hasRead(next.Name):
		links = append(links, NextLink{action.Invocation{ID: action.OpenLesson, Arg: next.Name}, "Next lesson", next.Title})
	}
	if next := m.NextChallenge(name); next.Name != "" {
		links = append(links, NextLink{action.Invocation{ID: action.OpenChallenge, Arg: next.Name}, "Next challenge", next.Title})
	}
	return links
}

// The values of web.Challenge.Kind, repeated here so that the drawing code need not import package web.
const (
	KindVotes = web.KindVotes
	KindLogs  = web.KindLogs
	KindRule  = web.KindRule
	KindNode  = web.KindNode
)

// ChallengeItem is a challenge with the reader's progress in it.
type ChallengeItem struct {
	*web.Challenge
	Solved bool
	Moves  int // the fewest moves in which the reader has solved it
}

// ChallengeItems returns all challenges in order.
func (m *Model) ChallengeItems() []ChallengeItem {
	items := make([]ChallengeItem, len(m.Challenges))
	for i := range items {
		items[i].Challenge = &m.Challenges[i]
		items[i].Moves, items[i].Solved = m.SolvedIn(m.Challenges[i].Name)
	}
	return items
}

// featuredKinds are the kinds of the challenges on the course page, in order.
var featuredKinds = []string{web.KindVotes, web.KindNode, web.KindLogs, web.KindRule}

// FeaturedChallenges returns one challenge of each kind: the first unsolved one, or the last one if all are solved.
func (m *Model) FeaturedChallenges() (featured []ChallengeItem) {
	all := m.ChallengeItems()
	for _, kind := range featuredKinds {
		var found ChallengeItem
		for _, c := range all {
			if c.Kind == kind && (found.Challenge == nil || found.Solved) {
				found = c
			}
		}
		if found.Challenge != nil {
			featured = append(featured, found)
		}
	}
	return featured
}
