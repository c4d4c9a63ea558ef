package grade

import (
	"cmp"
	"regexp"
	"slices"

	"glassraft/core/challenge"
	"glassraft/core/say"
	"glassraft/core/script"
	"glassraft/wasm/grade/table"
	"glassraft/wasm/internal/filekind"
)

// offersMax limits the challenges that offer returns.
const offersMax = 20

// challengeSet holds the challenges that results are graded against.
type challengeSet struct {
	list    []*knownChallenge // the teacher's come first
	unknown int               // the number of results for challenges that aren't in list
	played  Played

	alsoMeanings []string      // Settings.AlsoMeanings
	claims       *table.Claims // nil until a result needs other meanings than its challenge's

	linked    func(name string) string // Input.Linked
	hasLinked bool                     // the teacher has linked to a challenge of the course
}

// knownChallenge is a member of a challengeSet.
type knownChallenge struct {
	*parsedScript
	source      say.Text
	original    *knownChallenge // an earlier challenge of the teacher's that this one is a copy of, and that counts instead
	ofCourse    bool
	challenge   *challenge.Challenge                     // for a course challenge, nil until a result needs it
	versions    map[script.Meanings]*challenge.Challenge // caches version
	playerTexts map[script.Meanings]string               // caches Challenge.MarkedText for each version
}

func newChallenges(in Input) (*challengeSet, error) {
	s := &challengeSet{linked: in.Linked, played: in.Played, alsoMeanings: in.AlsoMeanings}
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

// courseLink matches a link to a course challenge, even if a redirect has percent-encoded it.
var courseLink = regexp.MustCompile(`(?:^|#|%23)challenge\.([a-z0-9]+(?:-[a-z0-9]+)*)`)

// HoldsChallenge reports whether a file is meant as a challenge, even if it has an error.
func HoldsChallenge(f File) bool {
	text, err := readText(f)
	if filekind.IsScript(text) {
		return filekind.Of(f.Name, []byte(text)) == filekind.Challenge
	}
	return err == nil && (hasLink(text, lessonPrefix) || courseLink.MatchString(text))
}

// addFile adds the challenges in one of the teacher's files.
func (s *challengeSet) addFile(f File) error {
	content, err := read(f)
	if err != nil {
		return err
	}
	text, err := newReader(table.Settings{}).decode(f.Name, content)
	switch {
	case err != nil:
		return err
	case filekind.IsScript(text) && !isUnicode(content):
		return say.Error("it isn't in UTF-8; save it as UTF-8")
	case filekind.IsScript(text):
		return s.addScript(f.Name, text)
	}
	links, names := findLinks(text, lessonPrefix), courseLink.FindAllStringSubmatch(text, linksMax)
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

// addLinked adds a course challenge that the teacher has linked to. It then counts as the teacher's own.
func (s *challengeSet) addLinked(name string) error {
	if s.linked == nil || s.linked(name) == "" {
		return say.Error("the course has no challenge “{name}”", name)
	}
	s.hasLinked = true
	return s.addScript(say.Text("the course"), s.linked(name))
}

func (s *challengeSet) addScript(source, text string) error {
	parsed, err := parseScript(text)
	switch {
	case err != nil:
		return err
	case parsed.result != nil:
		return say.Error("it is a result, and its copy of the challenge may be altered; give your own file or link")
	}
	k := &knownChallenge{parsedScript: parsed, source: source, original: s.ownCopyOf(parsed)}
	s.list = append(s.list, k)
	if k.original != nil {
		return k.original.takeMarkOf(k)
	}
	return k.parse()
}

// parse sets k.challenge. Old homework without a mark can be graded even if its setup fails today.
func (k *knownChallenge) parse() (err error) {
	if k.challenge, err = challenge.ParseFor(k.text, script.AllMeanings(), nil, nil); err != nil {
		return err
	}
	k.versions = map[script.Meanings]*challenge.Challenge{k.challenge.Meanings(): k.challenge}
	k.playerTexts = map[script.Meanings]string{}
	return nil
}

// addCourse adds the course's challenges, except those that share a title with one of the teacher's.
func (s *challengeSet) addCourse(scripts []string) {
	for _, text := range scripts {
		parsed, err := parseScript(text)
		if err != nil {
			panic("invariant: the course's challenges can be parsed: " + err.Error())
		}
		if !slices.ContainsFunc(s.list, func(k *knownChallenge) bool { return !k.ofCourse && k.HasTitleOf(parsed.Definition) }) {
			k := &knownChallenge{parsedScript: parsed, source: "the course", ofCourse: true, original: s.ownCopyOf(parsed)}
			s.list = append(s.list, k)
		}
	}
}

func (s *challengeSet) hasOwn() bool { return len(s.list) > 0 && !s.list[0].ofCourse }

// ownCopyOf returns the first of the teacher's challenges that is the same as a script, whatever its title, or nil.
func (s *challengeSet) ownCopyOf(parsed *parsedScript) *knownChallenge {
	for _, k := range s.list {
		if !k.ofCourse && k.SameAs(parsed.Definition) {
			return k
		}
	}
	return nil
}

// describeCopies says which of the teacher's challenges count as one although their titles differ.
func (s *challengeSet) describeCopies() (notes []string) {
	for _, k := range s.list {
		if !k.ofCourse && k.original != nil && !k.HasTitleOf(k.original.Definition) {
			notes = append(notes, say.Fill("“{title}” from {source} is the same challenge as “{other}”, so they count as one.",
				k.title, clean(k.source, sourceLengthMax), k.original.title))
		}
	}
	return notes
}

// find returns the challenge that a script is a copy of, or nil.
func (s *challengeSet) find(parsed *parsedScript) (k *knownChallenge, altered bool) {
	definitions := make([]*challenge.Definition, len(s.list))
	for i, k := range s.list {
		definitions[i] = k.Definition
	}
	i := parsed.Original(definitions)
	if i < 0 {
		return nil, false
	}
	k = cmp.Or(s.list[i].original, s.list[i])
	k.load()
	return k, !parsed.SameAs(k.Definition)
}

func (k *knownChallenge) load() {
	if k.challenge != nil {
		return
	}
	if err := k.parse(); err != nil {
		panic("invariant: the course's challenges can be played: " + err.Error())
	}
}

// label returns a challenge's title, and its code if the teacher has given two with that title.
func (s *challengeSet) label(k *knownChallenge) string {
	isNamesake := func(other *knownChallenge) bool { return other.HasTitleOf(k.Definition) && !other.SameAs(k.Definition) }
	if slices.ContainsFunc(s.list, isNamesake) {
		return k.title + " (" + k.Code() + ")"
	}
	return k.title
}

func (s *challengeSet) describe() (list []table.Challenge) {
	for _, k := range s.list {
		if k.challenge != nil {
			source := clean(k.source, sourceLengthMax)
			c := table.Challenge{Title: k.title, Code: k.Code(), Mark: k.mark.String(), Source: source}
			if k.ofCourse {
				c.Script = k.text
			}
			list = append(list, c)
		}
	}
	return list
}

// hasRival reports whether a different challenge, known or submitted, has the same title.
func (s *challengeSet) hasRival(parsed *parsedScript, submissions []submission) bool {
	isRival := func(other *parsedScript) bool {
		return other.HasTitleOf(parsed.Definition) && !other.SameAs(parsed.Definition)
	}
	return slices.ContainsFunc(s.list, func(k *knownChallenge) bool { return isRival(k.parsedScript) }) ||
		slices.ContainsFunc(submissions, func(sub submission) bool { return sub.isChallenge() && isRival(sub.parsed) })
}

// isTeachersFile reports whether a submission is just one of the teacher's challenge files.
func (s *challengeSet) isTeachersFile(sub submission) bool {
	return sub.isChallenge() && slices.ContainsFunc(s.list, func(k *knownChallenge) bool {
		return clean(k.source, sourceLengthMax) == clean(sub.source, sourceLengthMax) && k.SameAs(sub.parsed.Definition)
	})
}

// offer lists the unknown challenges found among the submissions, so that the teacher can pick their own. They are
// never used automatically, because a student could hand in an easy challenge with any number of results for it.
func (s *challengeSet) offer(submissions []submission) (list []table.Challenge) {
	for _, sub := range firstChallenges(submissions) {
		if slices.ContainsFunc(s.list, func(k *knownChallenge) bool { return k.SameAs(sub.parsed.Definition) }) {
			continue
		}
		why := say.Text("It came with the results, so a student may have written it.")
		if s.hasRival(sub.parsed, submissions) {
			why = say.Text("A different challenge has the same title.")
		}
		if mark := sub.parsed.mark; mark != script.MeaningsUnknown {
			why = say.Sentences(why, say.Fill("It is marked “meanings {release}”.", mark.String()))
		}
		list = append(list, table.Challenge{
			Title:  sub.parsed.title,
			Source: clean(sub.source, sourceLengthMax),
			Why:    why,
			Script: sub.parsed.text,
		})
	}
	return list
}

// isOffered reports whether a submission is an offered challenge and has no uploader or sender.
func isOffered(sub submission, offered []table.Challenge) bool {
	return sub.isChallenge() && sub.student.isZero() && slices.ContainsFunc(offered, func(c table.Challenge) bool {
		return c.Source == clean(sub.source, sourceLengthMax) && c.Script == sub.parsed.text
	})
}

// firstChallenges returns up to offersMax submissions that are distinct challenges, top-level files first.
func firstChallenges(submissions []submission) (list []submission) {
	for _, isTopLevel := range []bool{true, false} {
		for _, sub := range submissions {
			if len(list) >= offersMax || sub.isTopLevelFile != isTopLevel || !sub.isChallenge() {
				continue
			}
			isSame := func(other submission) bool {
				return other.parsed.SameAs(sub.parsed.Definition) && other.parsed.mark == sub.parsed.mark
			}
			if !slices.ContainsFunc(list, isSame) {
				list = append(list, sub)
			}
		}
	}
	return list
}
