package script

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"glassraft/core"
	"glassraft/core/internal/syntax"
)

// LineBytesMax is the maximum length of a line. It leaves room for a command with a request of the maximum
// size in which every byte is escaped, as in \x00.
const LineBytesMax = 4*core.RequestBytesMax + 64

// ParseCommand parses one command: a line and its continuation lines. Its errors name the offending
// word and what is legal there. If an error is about one argument, it wraps a core.ArgumentError.
func ParseCommand(text string) (Action, error) { return parser{}.parseText(text) }

// parseText parses one command, as ParseCommand does.
func (p parser) parseText(text string) (Action, error) {
	lines := strings.Split(text, "\n")
	verb, err := lookUpVerb(lines[0])
	if err != nil {
		return nil, err
	}
	for _, line := range lines[1:] {
		if !verb.continuation.accepts(line) {
			return nil, fmt.Errorf("%s: unexpected line %q", verb.Name, syntax.Clip(line))
		}
	}
	return p.parseCommand(verb, lines[0], lines[1:])
}

// NewAction builds a command from a verb and a map of its arguments. The keys are the names that errors
// use: those of "clock NODE SPEED" are "node" and "speed". Their values are written as in a script, but
// without quotes. A blank value counts as omitted. An error about one argument is a core.ArgumentError.
func NewAction(verb string, arguments map[string]string) (Action, error) {
	v, err := lookUpVerb(verb)
	if err != nil {
		return nil, err
	}
	a := &args{verb: v, named: map[string][]string{}, literal: true}
	for _, name := range slices.Sorted(maps.Keys(arguments)) {
		if text := strings.TrimSpace(arguments[name]); text != "" {
			a.allWords = append(a.allWords, argWord{name, text})
			a.named[name] = []string{text}
		}
	}
	action := v.parse(a)
	if err := a.finish(); err != nil {
		return nil, err
	}
	return action, nil
}

// ParseLine parses a line that is a single event. Its errors are those of ParseCommand.
func ParseLine(line string) (core.Event, error) {
	verb, err := lookUpVerb(line)
	if err != nil {
		return nil, err
	}
	action, err := parser{}.parseCommand(verb, line, nil)
	if err != nil {
		return nil, err
	}
	if do, ok := action.(Do); ok {
		return do.Event, nil
	}
	return nil, fmt.Errorf("%q is not one event", syntax.Clip(line))
}

// parser holds the settings that affect how commands are parsed.
type parser struct {
	// interaction selects the rules of etcd/raft's scripts: proposals are single words
	// and never quoted, and options have the defaults of etcd/raft's tests.
	interaction bool
	leader      core.NodeID // the node that the word leader stands for; 0 until the command runs, see OfLeader
}

// lookUpVerb returns the verb at the beginning of a line.
func lookUpVerb(line string) (Verb, error) {
	if err := checkLineLength(len(line)); err != nil {
		return Verb{}, err
	}
	name, _ := firstWord(line)
	i, known := verbIndex[name]
	switch {
	case known:
		return verbs[i], nil
	case name == configVerb || name == versionVerb:
		return Verb{}, fmt.Errorf("%q stands in a file only, before the first command", name)
	case looksLikeProse(name):
		return Verb{}, fmt.Errorf("unknown verb %q (to go on with a say, an ask or a try, begin this line with a space, and leave no empty line above it)", syntax.Clip(name))
	}
	return Verb{}, fmt.Errorf("unknown verb %s", syntax.DescribeUnknown(name, append(verbNames(), configVerb, versionVerb)))
}

// looksLikeProse reports whether the first word of a line suggests a part of a text or a question. Verbs are lower case.
func looksLikeProse(word string) bool {
	first, _ := utf8.DecodeRuneInString(word)
	beginsChoice := isAnswerMark(word) || word == "*" || word+" " == whyPrefix
	return beginsChoice || unicode.ToLower(first) != first
}

// parseCommand parses a line that starts with a verb, and its continuation lines.
func (p parser) parseCommand(verb Verb, line string, more []string) (Action, error) {
	_, rest := firstWord(line)
	a := p.newArgs(verb, rest)
	a.continuation = more
	action := verb.parse(a)
	if a.refused != nil {
		return Answer{Command: strings.Join(append([]string{line}, more...), "\n"), Text: *a.refused, Refused: true}, nil
	}
	if err := a.finish(); err != nil {
		return nil, fmt.Errorf("%s: %w (usage: %s)", verb.Name, err, strings.TrimSpace(verb.Name+" "+verb.Usage))
	}
	if a.ofLeader && p.leader == 0 {
		return OfLeader{strings.Join(append([]string{line}, more...), "\n")}, nil
	}
	return action, nil
}

func verbNames() []string {
	names := make([]string, len(verbs))
	for i, v := range verbs {
		names[i] = v.Name
	}
	return names
}
