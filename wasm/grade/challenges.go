package grade

import (
	"regexp"
	"slices"

	"glassraft/core/challenge"
	"glassraft/core/say"
	"glassraft/wasm/grade/table"
	"glassraft/wasm/internal/filekind"
)

// offersMax limits the challenges among the results that the teacher is asked about.
const offersMax = 20

// challenges are those that count.
type challenges struct {
	list    []*known // the teacher's come first
	unknown int      // the number of results for other challenges
	played  Played

	linked    func(name string) string // Input.Linked
	hasLinked bool                     // the teacher has linked to a challenge of the course
}

// known is a challenge that counts.
type known struct {
	*submission
	source     say.Text
	ofCourse   bool
	challenge  *challenge.Challenge // nil for one of the course until a result needs it
	forPlayers string               // caches challenge.Text
}

// newChallenges returns the challenges that count.
func newChallenges(in Input) (*challenges, error) {
	s := &challenges{linked: in.Linked, played: in.Played}
	if s.played == nil {
		s.played = Played{}
	}
	for _, f := range in.Challenges {
		if err := s.addFile(f); err != nil {
			return nil, say.Error("{name}: {value}", clean(f.Name, sourceLengthMax), clean(describe(err), noteLengthMax))
		}
	}
	if !s.hasLinked {
		s.addCourse(in.Course)
	}
	return s, nil
}

// courseLink matches the link to a challenge of the course, also behind a redirect.
var courseLink = regexp.MustCompile(`(?:^|#|%23)challenge\.([a-z0-9]+(?:-[a-z0-9]+)*)`)

// HoldsChallenge reports whether a file is meant as a challenge, even if it has an error.
func HoldsChallenge(f File) bool {
	text, err := readText(f)
	if filekind.IsScript(text) {
		return filekind.Of(f.Name, []byte(text)) == filekind.Challenge
	}
	return err == nil && (hasLink(text, lessonWord) || courseLink.MatchString(text))
}

// addFile adds the challenges in a file of the teacher.
func (s *challenges) addFile(f File) error {
	text, err := readText(f)
	if err != nil {
		return err
	}
	if filekind.IsScript(text) {
		return s.addScript(f.Name, text)
	}
	links, names := findLinks(text, lessonWord), courseLink.FindAllStringSubmatch(text, linksMax)
	if len(links)+len(names) == 0 {
		return say.Error("it holds neither a challenge nor a link to one")
	}
	for _, name := range names {
		if err := s.addLinked(name[1]); err != nil {
			return err
		}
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

// addLinked adds a challenge of the course as one that the teacher has set.
func (s *challenges) addLinked(name string) error {
	if s.linked == nil || s.linked(name) == "" {
		return say.Error("the course has no challenge “{name}”", name)
	}
	s.hasLinked = true
	return s.addScript(say.Text("the course"), s.linked(name))
}

func (s *challenges) addScript(source, text string) error {
	sub, err := parseSubmission(text)
	switch {
	case err != nil:
		return err
	case sub.result != nil:
		return say.Error("it is a result, and its copy of the challenge may be altered; give your own file or link")
	case s.hasOwnCopyOf(sub):
		return nil
	}
	c, err := challenge.Parse(text)
	if err != nil {
		return err
	}
	s.list = append(s.list, &known{submission: sub, source: source, challenge: c})
	return nil
}

// addCourse adds the course's challenges, except those that the teacher has made a version of.
func (s *challenges) addCourse(scripts []string) {
	for _, text := range scripts {
		sub, err := parseSubmission(text)
		if err != nil {
			panic("invariant: the course's challenges can be parsed: " + err.Error())
		}
		if !slices.ContainsFunc(s.list, func(k *known) bool { return !k.ofCourse && k.HasTitleOf(sub.Definition) }) {
			k := &known{submission: sub, source: "the course", ofCourse: true}
			s.list = append(s.list, k)
		}
	}
}

func (s *challenges) hasOwn() bool { return len(s.list) > 0 && !s.list[0].ofCourse }

// hasOwnCopyOf reports whether the teacher has already given the same challenge, with the same title.
func (s *challenges) hasOwnCopyOf(sub *submission) bool {
	return slices.ContainsFunc(s.list, func(k *known) bool {
		return !k.ofCourse && k.SameAs(sub.Definition) && k.HasTitleOf(sub.Definition)
	})
}

// find returns the challenge of which a submission has a copy, or nil.
func (s *challenges) find(sub *submission) (k *known, altered bool) {
	definitions := make([]*challenge.Definition, len(s.list))
	for i, k := range s.list {
		definitions[i] = k.Definition
	}
	i := sub.Original(definitions)
	if i < 0 {
		return nil, false
	}
	k = s.list[i]
	k.load()
	return k, !sub.SameAs(k.Definition)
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
	if slices.ContainsFunc(s.list, func(other *known) bool { return other != k && other.HasTitleOf(k.Definition) }) {
		return k.title + " (" + k.Code() + ")"
	}
	return k.title
}

func (s *challenges) describe() (list []table.Challenge) {
	for _, k := range s.list {
		if k.challenge != nil {
			source := clean(k.source, sourceLengthMax)
			c := table.Challenge{Title: k.title, Code: k.Code(), Source: source}
			if k.ofCourse {
				c.Script = k.text
			}
			list = append(list, c)
		}
	}
	return list
}

// hasRival reports whether a different challenge has the same title.
func (s *challenges) hasRival(sub *submission, entries []entry) bool {
	isRival := func(other *submission) bool { return other.HasTitleOf(sub.Definition) && !other.SameAs(sub.Definition) }
	return slices.ContainsFunc(s.list, func(k *known) bool { return isRival(k.submission) }) ||
		slices.ContainsFunc(entries, func(e entry) bool { return e.isChallenge() && isRival(e.submission) })
}

// isTeachersFile reports whether an entry is a file that the teacher has also given as a challenge.
func (s *challenges) isTeachersFile(e entry) bool {
	return e.isChallenge() && slices.ContainsFunc(s.list, func(k *known) bool {
		return clean(k.source, sourceLengthMax) == clean(e.source, sourceLengthMax) && k.SameAs(e.submission.Definition)
	})
}

// offer describes the challenges among the results that don't count, so that the teacher can point out their own. None counts
// unasked, since one student can hand in a challenge with any number of results for it.
func (s *challenges) offer(entries []entry) (list []table.Challenge) {
	for _, e := range firstChallenges(entries) {
		if slices.ContainsFunc(s.list, func(k *known) bool { return k.SameAs(e.submission.Definition) }) {
			continue
		}
		why := say.Text("It came with the results, so a student may have written it.")
		if s.hasRival(e.submission, entries) {
			why = say.Text("A different challenge has the same title.")
		}
		list = append(list, table.Challenge{
			Title:  e.submission.title,
			Source: clean(e.source, sourceLengthMax),
			Why:    why,
			Script: e.submission.text,
		})
	}
	return list
}

// isOffered reports whether an entry is an offered challenge that doesn't come under a student's name.
func isOffered(e entry, offered []table.Challenge) bool {
	return e.isChallenge() && e.student.isZero() && slices.ContainsFunc(offered, func(c table.Challenge) bool {
		return c.Source == clean(e.source, sourceLengthMax) && c.Script == e.submission.text
	})
}

// firstChallenges returns up to offersMax entries with different challenges. Files of their own come first.
func firstChallenges(entries []entry) (list []entry) {
	for _, loose := range []bool{true, false} {
		for _, e := range entries {
			if len(list) >= offersMax || e.loose != loose || !e.isChallenge() {
				continue
			}
			isSame := func(other entry) bool { return other.submission.SameAs(e.submission.Definition) }
			if !slices.ContainsFunc(list, isSame) {
				list = append(list, e)
			}
		}
	}
	return list
}
