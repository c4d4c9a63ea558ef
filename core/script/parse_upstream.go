package script

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/syntax"
	"glassraft/core/script/internal/transcript"
)

// This file imitates how rafttest handles invalid commands in interaction scripts. If rafttest prints an error as the
// command's output, so does Glassraft (see args.refuse). If an error makes rafttest fail the test, it is a parse error
// in Glassraft.

// upstreamArity is the number of positional arguments that rafttest reads for each of these verbs. rafttest ignores
// further ones, and unknown named arguments.
var upstreamArity = map[string]int{
	"add-nodes":                       1,
	"campaign":                        1,
	"compact":                         2,
	"deliver-msgs":                    math.MaxInt,
	"forget-leader":                   1,
	"log-level":                       1,
	"process-append-thread":           math.MaxInt,
	"process-apply-thread":            math.MaxInt,
	"process-ready":                   math.MaxInt,
	"propose-conf-change":             1,
	"raft-log":                        1,
	"raft-state":                      0,
	"report-unreachable":              math.MaxInt,
	"send-snapshot":                   math.MaxInt,
	"set-randomized-election-timeout": 1,
	"stabilize":                       math.MaxInt,
	"status":                          1,
	"tick-election":                   1,
	"tick-heartbeat":                  1,
	"transfer-leadership":             0,
	"_breakpoint":                     0,
}

// subtest holds the name and the first line of an open "subtest" block.
type subtest struct {
	name string
	line int
}

// parseSubtest reads the line that begins or ends a subtest. Like rafttest, it checks the names: a
// subtest nested in "a" must be called "a/NAME". The commands run as if the line were not there.
func (p *fileParser) parseSubtest(words []string) error {
	outer := ""
	if len(p.subtests) > 0 {
		outer = p.subtests[len(p.subtests)-1].name
	}
	isWellFormed := len(words) == 1 || len(words) == 2 && words[0] == "end"
	switch {
	case !isWellFormed:
		return fmt.Errorf(`expected "%s NAME" or "%[1]s end [NAME]"`, subtestVerb)
	case words[0] != "end" && outer != "" && !strings.HasPrefix(words[0], outer+"/"):
		return fmt.Errorf("%s %q is nested in %s; name it %[3]s/NAME", subtestVerb, syntax.Clip(words[0]), outer)
	case words[0] != "end":
		p.subtests = append(p.subtests, subtest{words[0], p.at})
	case outer == "":
		return fmt.Errorf("%s end: no subtest is open; remove this line", subtestVerb)
	case len(words) == 2 && words[1] != outer:
		return fmt.Errorf("%s end: expected the name of the open subtest, %s, but found %q", subtestVerb, outer, syntax.Clip(words[1]))
	default:
		p.subtests = p.subtests[:len(p.subtests)-1]
	}
	return nil
}

// errNoVersion is returned for a Glassraft script that lacks the line "glassraft 1".
var errNoVersion = errors.New(`add "` + versionVerb + " " + version + `" as the first line`)

// CheckVersion returns an error if the file was parsed as an interaction script, but is evidently a Glassraft
// script: it has a command that rafttest rejects, and does not list that rejection as the expected output.
func (f *File) CheckVersion() error {
	usesOwnVerbs := f.hasGlassraftVerbs()
	for _, c := range f.Commands {
		a, is := c.Action.(Answer)
		if !is || !a.refused || a.text == outputOK {
			continue
		}
		// A mismatched output may just be a mistake in one of etcd/raft's scripts, so it counts only if the
		// script also uses Glassraft's own verbs.
		if c.Expected == nil || usesOwnVerbs && !transcript.Same(*c.Expected, a.text+"\n") {
			verb, _ := firstWord(a.command)
			return LineError{c.Line, fmt.Errorf("%w; without it, the file is read as one of etcd/raft's own scripts, where this %s is invalid", errNoVersion, verb)}
		}
	}
	return nil
}

// hasGlassraftVerbs reports whether the script has a command that rafttest doesn't know.
func (f *File) hasGlassraftVerbs() bool {
	return slices.ContainsFunc(f.Commands, func(c Command) bool {
		verb, _ := firstWord(c.Action.String())
		_, isUpstream := upstreamArity[verb]
		return !isUpstream && verb != core.KindPropose.String()
	})
}

// splitUpstreamValue splits a value as rafttest does: (a, b) is two values.
func splitUpstreamValue(value string) []string {
	inner, open := strings.CutPrefix(value, "(")
	inner, closed := strings.CutSuffix(inner, ")")
	if !open || !closed {
		return []string{value}
	}
	values := strings.Split(inner, ",")
	for i, v := range values {
		values[i] = strings.TrimSpace(v)
	}
	return values
}

// parseUpstreamChange parses a configuration change as rafttest does: the first line
// contains named arguments, and the changes are on the following lines.
func (a *args) parseUpstreamChange() core.Event {
	e := core.ProposeConfChange{Node: a.node("node")}
	for _, word := range a.allWords {
		if word.name == "" {
			continue
		}
		for _, value := range splitUpstreamValue(word.value) {
			a.setUpstreamChangeOption(&e.Change, word.name, value)
		}
	}
	changes, err := membership.Parse(strings.TrimSpace(strings.Join(a.continuation, "\n")))
	switch {
	case err != nil:
		a.refuse(err.Error())
	case e.Change.V1 && (len(changes) > 1 || e.Change.Transition != core.TransitionAuto):
		a.refuse("v1 conf change can only have one operation and no transition")
	}
	e.Change.Changes = membership.Format(changes...)
	if _, err := e.Change.Raft(); err != nil {
		a.fail("changes", err)
	}
	return e
}

func (a *args) setUpstreamChangeOption(change *core.ConfChange, name, value string) {
	var err error
	switch name {
	case "v1":
		if change.V1, err = strconv.ParseBool(value); err != nil {
			a.refuse(err.Error())
		}
	case "transition":
		if change.Transition, err = core.ParseTransition(value); err != nil {
			a.refuse("unknown transition " + value)
		}
	default:
		a.refuse("unknown command " + name)
	}
}

// validateUpstreamAddNodes records rafttest's output for the cases in which it adds no nodes: the count is 0, or the
// nodes would start from a snapshot whose index is not above 1.
func (a *args) validateUpstreamAddNodes(e core.AddNodes) {
	bootstrap := len(e.Voters)+len(e.Learners) > 0 || e.Content != "" || e.Index > 0
	switch {
	case e.Count == 0:
		a.refuse(outputOK)
	case bootstrap && e.Index <= 1:
		a.refuse("index must be specified as > 1 due to bootstrap")
	}
}
