package grade

import (
	"errors"
	"slices"
	"strings"

	"glassraft/core/challenge"
	"glassraft/wasm/grade/table"
)

// offersMax limits the challenges among the results that the teacher is asked about. Each also has a row.
const offersMax = 20

// challenges are those that count.
type challenges struct {
	list    []*known // the teacher's come first
	unknown int      // the number of results for other challenges
}

// known is a challenge that counts.
type known struct {
	*paper
	source     string
	ofCourse   bool
	challenge  *challenge.Challenge // nil for one of the course until a result needs it
	forPlayers string               // caches challenge.Text
	outcomes   map[string]*outcome  // by moves
}

// HoldsChallenge reports whether a file is meant as a challenge, even if it has an error.
func HoldsChallenge(f File) bool {
	text, err := readText(f)
	if isScript(text) {
		return strings.Contains(text, "\nchallenge ")
	}
	return err == nil && len(findLinks(text, lessonWord)) > 0
}

// addFile adds the challenges in a file of the teacher.
func (s *challenges) addFile(f File) error {
	text, err := readText(f)
	if err != nil {
		return err
	}
	if isScript(text) {
		return s.addScript(f.Name, text)
	}
	links := findLinks(text, lessonWord)
	if len(links) == 0 {
		return errors.New("it holds neither a challenge nor a link to one")
	}
	for _, l := range links {
		if l.err != nil {
			return l.err
		}
		if err := s.addScript(f.Name, l.text); err != nil {
			return err
		}
	}
	return nil
}

func (s *challenges) addScript(source, text string) error {
	p, err := parsePaper(text)
	switch {
	case err != nil:
		return err
	case p.result != nil:
		return errors.New("it is a result, and its copy of the challenge may be altered; give your own file or link")
	case slices.ContainsFunc(s.list, func(k *known) bool { return !k.ofCourse && k.terms == p.terms && k.hasTitleOf(p) }):
		return nil
	}
	c, err := challenge.Parse(text)
	if err != nil {
		return err
	}
	s.list = slices.DeleteFunc(s.list, func(k *known) bool { return k.ofCourse && k.hasTitleOf(p) })
	own := slices.IndexFunc(s.list, func(k *known) bool { return k.ofCourse })
	if own < 0 {
		own = len(s.list)
	}
	s.list = slices.Insert(s.list, own, &known{paper: p, source: source, challenge: c, outcomes: map[string]*outcome{}})
	return nil
}

// addCourse adds the course's challenges, except those that the teacher has made a version of.
func (s *challenges) addCourse(scripts []string) {
	for _, text := range scripts {
		p, err := parsePaper(text)
		if err != nil {
			panic("invariant: the course's challenges can be parsed: " + err.Error())
		}
		if !slices.ContainsFunc(s.list, func(k *known) bool { return !k.ofCourse && k.hasTitleOf(p) }) {
			s.list = append(s.list, &known{paper: p, source: "the course", ofCourse: true, outcomes: map[string]*outcome{}})
		}
	}
}

func (s *challenges) hasOwn() bool { return len(s.list) > 0 && !s.list[0].ofCourse }

// find returns the challenge with a paper's terms. If there is none, it returns the one of which the paper is an altered
// copy, or nil.
func (s *challenges) find(p *paper) (k *known, altered bool) {
	for i, fits := range []func(*known) bool{
		func(k *known) bool { return k.terms == p.terms && k.hasTitleOf(p) },
		func(k *known) bool { return k.terms == p.terms },
		func(k *known) bool { return k.hasTitleOf(p) },
	} {
		if at := slices.IndexFunc(s.list, fits); at >= 0 {
			s.list[at].load()
			return s.list[at], i == 2
		}
	}
	return nil, false
}

func (k *known) load() {
	if k.challenge != nil {
		return
	}
	var err error
	if k.challenge, err = challenge.Parse(k.text); err != nil {
		panic("invariant: the course's challenges can be played: " + err.Error())
	}
}

// label returns a challenge's title, and its code if the teacher has given two with that title.
func (s *challenges) label(k *known) string {
	if slices.ContainsFunc(s.list, func(other *known) bool { return other != k && other.hasTitleOf(k.paper) }) {
		return k.title + " (" + k.challenge.Code() + ")"
	}
	return k.title
}

func (s *challenges) describe() (list []table.Challenge) {
	for _, k := range s.list {
		if k.challenge != nil {
			list = append(list, table.Challenge{Title: k.title, Code: k.challenge.Code(), Source: clean(k.source, sourceLengthMax)})
		}
	}
	return list
}

// adopt takes a challenge among the results for the teacher's, if it can't be a student's own version. That needs all of this:
// the teacher has given no other; it is a file of its own, in no folder, archive or spreadsheet; no different challenge has its
// title; and most of what was handed in was made for exactly this challenge.
func (s *challenges) adopt(entries []entry) {
	for _, e := range firstChallenges(entries) {
		if !s.hasOwn() && e.loose && !s.hasRival(e.paper, entries) && hasMajority(e.paper, entries) {
			_ = s.addScript(e.source, e.paper.text) // If it fails, it is offered, and choosing it shows the error.
			return
		}
	}
}

// hasRival reports whether a different challenge has the same title.
func (s *challenges) hasRival(p *paper, entries []entry) bool {
	isRival := func(other *paper) bool { return other.hasTitleOf(p) && other.terms != p.terms }
	return slices.ContainsFunc(s.list, func(k *known) bool { return isRival(k.paper) }) ||
		slices.ContainsFunc(entries, func(e entry) bool { return e.isChallenge() && isRival(e.paper) })
}

// hasMajority reports whether most results were made for a challenge. Each file or folder at the top has one vote, so that a
// student gains nothing from a file with many results.
func hasMajority(p *paper, entries []entry) bool {
	leads := map[string]int{}
	for _, e := range entries {
		top, _, _ := strings.Cut(e.path, "/")
		switch {
		case e.paper == nil || e.isChallenge():
		case e.paper.terms == p.terms:
			leads[top]++
		default:
			leads[top]--
		}
	}
	votes := 0
	for _, lead := range leads {
		if lead > 0 {
			votes++
		}
	}
	return 2*votes > len(leads)
}

// isTeachersFile reports whether an entry is a file that the teacher has also given as a challenge.
func (s *challenges) isTeachersFile(e entry) bool {
	return e.isChallenge() && slices.ContainsFunc(s.list, func(k *known) bool {
		return clean(k.source, sourceLengthMax) == clean(e.source, sourceLengthMax) && k.terms == e.paper.terms
	})
}

// offer describes the challenges among the results that don't count, so that the teacher can point out their own.
func (s *challenges) offer(entries []entry) (list []table.Challenge) {
	for _, e := range firstChallenges(entries) {
		if slices.ContainsFunc(s.list, func(k *known) bool { return k.terms == e.paper.terms }) {
			continue
		}
		why := "It came with the results, so a student may have written it."
		if s.hasRival(e.paper, entries) {
			why = "A different challenge has the same title."
		}
		list = append(list, table.Challenge{Title: e.paper.title, Source: clean(e.source, sourceLengthMax), Why: why, Script: e.paper.text})
	}
	return list
}

// firstChallenges returns up to offersMax entries with different challenges. Files of their own come first.
func firstChallenges(entries []entry) (list []entry) {
	for _, loose := range []bool{true, false} {
		for _, e := range entries {
			if len(list) < offersMax && e.loose == loose && e.isChallenge() &&
				!slices.ContainsFunc(list, func(other entry) bool { return other.paper.terms == e.paper.terms }) {
				list = append(list, e)
			}
		}
	}
	return list
}
