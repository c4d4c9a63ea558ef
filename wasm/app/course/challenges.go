package course

import (
	"maps"
	"slices"

	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/web"
)

// ChallengeLink returns the fragment of the link to a challenge of the course.
func ChallengeLink(name string) string { return "challenge." + name }

// FetchChallenges requests the challenges if they are not loaded yet.
func (m *Model) FetchChallenges(window *browser.Window) {
	if len(m.Challenges) == 0 && !m.challengesLoading {
		m.challengesLoading = true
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

// RecordSolved records that the reader has solved a challenge of the course. The fewest moves are kept. It ignores the name "".
func (m *Model) RecordSolved(name string, moves int) {
	if best, solved := m.solved[name]; name == "" || solved && best <= moves {
		return
	}
	m.solved = maps.Clone(m.solved) // Copy on write: a rollback may restore a model that shares the old map.
	if m.solved == nil {
		m.solved = map[string]int{}
	}
	m.solved[name] = moves
}

// SolvedIn returns the fewest moves in which the reader has solved a challenge, or false if they never have.
func (m *Model) SolvedIn(name string) (moves int, solved bool) {
	moves, solved = m.solved[name]
	return moves, solved
}

// NextChallenge returns the first unsolved challenge after a challenge, or else the first unsolved one before it. It returns the
// zero value if all others are solved, or if the challenge is not of the course.
func (m *Model) NextChallenge(name string) web.Challenge {
	if i := slices.IndexFunc(m.Challenges, func(c web.Challenge) bool { return c.Name == name }); i >= 0 {
		for _, c := range slices.Concat(m.Challenges[i+1:], m.Challenges[:i]) {
			if _, solved := m.solved[c.Name]; !solved {
				return c
			}
		}
	}
	return web.Challenge{}
}

// Way is a button that leads to a lesson or a challenge.
type Way struct {
	action.Invocation
	Label string // such as "Next lesson"
	Title string // the title of the lesson or challenge
}

// Onward returns the ways on from a challenge, the main one first. If a lesson led to the challenge, that is the next lesson, which
// should also be offered before the challenge is solved. The other way is the next challenge. The list may be empty.
func (m *Model) Onward(name string) (ways []Way) {
	if next := m.NextLesson(m.leadingLesson); next.Name != "" && m.Challenge(name).After == m.leadingLesson {
		ways = append(ways, Way{action.Invocation{ID: action.OpenLesson, Arg: next.Name}, "Next lesson", next.Title})
	}
	if next := m.NextChallenge(name); next.Name != "" {
		ways = append(ways, Way{action.Invocation{ID: action.OpenChallenge, Arg: next.Name}, "Next challenge", next.Title})
	}
	return ways
}

// SetLeadingLesson notes which lesson leads to the challenge that is being opened, for Onward. name is "" if none does.
func (m *Model) SetLeadingLesson(name string) { m.leadingLesson = name }
