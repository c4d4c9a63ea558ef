package challenge

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/say"
	"glassraft/core/script"
)

// Challenges and results are untrusted input, so these limits bound the work that they can cause. Real challenges stay
// far below them.
const (
	movesMax      = 200       // in one attempt
	goalsMax      = 20        // each is checked after each event
	allowancesMax = 100       // "allow" lines
	eventsMax     = 20_000    // in the setup and all moves together
	workMax       = 5_000_000 // the events and ticks of the setup; see history.History.Work
)

// ErrNoChallenge is returned for a script without a "challenge" line.
var ErrNoChallenge = errors.New("the script is not a challenge, because it has no line that begins with the word challenge")

// Challenge is a task for a player: a setup, goals, and the moves that are allowed. It must not be modified.
type Challenge struct {
	Title, Task string
	Sources     []string
	Goals       []script.Reach
	Allowed     []script.Allow
	Budget      int // the maximum number of moves; 0 if the script sets none
	Hints       []string
	// Reasons are the choices for completing "This is impossible because". Solvable challenges have them too, so that
	// their presence doesn't reveal whether a challenge is impossible.
	Reasons   []script.Choice
	Teaches   string
	Solution  []string       // the best known moves; nil if the script has none
	Shortcuts []script.Moves // tempting wrong solutions, which must fail
	Result    *script.Moves  // a player's moves; nil if the script is not a result
	// Quiz is nil unless the challenge is a quiz. A quiz has no setup, Goals, Allowed or Reasons.
	Quiz *script.BeANode

	file       *script.File
	setup      []core.Event
	allowances []allowance
	definition *Definition
}

// Is reports whether a script is a challenge or a result.
func Is(f *script.File) bool {
	return slices.ContainsFunc(f.Commands, func(c script.Command) bool {
		_, is := c.Action.(script.Challenge)
		return is
	})
}

// Parse parses the text of a script and returns its challenge. See [Of].
func Parse(content string) (*Challenge, error) { return ParseAs(script.MeaningsToday, content) }

// ParseAs is like Parse, with the given meanings.
func ParseAs(m script.Meanings, content string) (*Challenge, error) {
	return ParseFor(content, m.Candidates(), nil, nil)
}

// Of returns the challenge that a parsed script describes. It runs the setup once, to check it and record its events.
// An error that concerns one line is a script.LineError. A result has its own meanings; see [ParseFor].
func Of(f *script.File) (*Challenge, error) {
	return buildFor(f, []script.Meanings{f.Meanings}, nil, nil)
}

func build(f *script.File, watch func(*history.History) error) (*Challenge, error) {
	if !Is(f) {
		return nil, ErrNoChallenge
	}
	// Such a mark would change what add-nodes takes from etcd's settings, and so the challenge's code.
	if f.StartsFromEtcd && f.MarkedMeanings() != script.MeaningsUnknown && f.Meanings.UpTo(script.Meanings17) {
		return nil, fmt.Errorf(`release %v didn't have "config etcd"; change the mark to meanings 1.8 or later`, f.Meanings)
	}
	c := &Challenge{file: f, definition: DefinitionOf(f)}
	given := map[string]bool{}
	for _, command := range f.Commands {
		verb := strings.Fields(command.Action.String())[0]
		err := c.addCommand(command.Action)
		if given[verb] && slices.Contains(singleVerbs, verb) {
			err = errors.New("a challenge can have only one such line; remove one of them")
		}
		if err != nil {
			return nil, script.LineError{Line: command.Line, Err: fmt.Errorf("%s: %w", verb, err)}
		}
		given[verb] = true
	}
	if c.Quiz != nil {
		if err := c.finishQuiz(); err != nil {
			return nil, err
		}
		return c, nil
	}
	switch {
	case !slices.ContainsFunc(c.Goals, func(goal script.Reach) bool { return !goal.Keep }):
		return nil, errors.New("the challenge has no reach line; write each goal like this: reach S1 wins | leader = S1")
	case len(c.Allowed) == 0:
		return nil, errors.New("the challenge allows no moves; add a line for each kind of move, such as: allow deliver any")
	case c.Reasons == nil:
		c.Reasons = defaultReasons
	}
	c.Title = cmp.Or(c.Title, c.Task)
	if err := c.runSetup(watch); err != nil {
		return nil, err
	}
	return c, nil
}

// singleVerbs are the verbs that may occur only once in a challenge.
var singleVerbs = []string{"challenge", "be-a-node", "budget", "impossible", "teaches", "solution", "result"}

// defaultReasons are used if a challenge lists no reasons. None of them is marked as right.
var defaultReasons = []script.Choice{
	// Translators: {reason} in "Impossible, because {reason}".
	{Text: say.Text("a term has at most one leader.")},
	// Translators: {reason} in "Impossible, because {reason}".
	{Text: say.Text("logs that share an entry also share all earlier ones.")},
	// Translators: {reason} in "Impossible, because {reason}".
	{Text: say.Text("a committed entry is in the log of every later leader.")},
}

// addCommand validates one command of the script and stores its settings in c.
func (c *Challenge) addCommand(action script.Action) error {
	switch a := action.(type) {
	case script.Title:
		c.Title = a.Text
	case script.Challenge:
		c.Task = a.Task
	case script.Grade: // Only lists of challenges show the level, and they read it from the script.
	case script.See:
		c.Sources = append(c.Sources, a.Text)
	case script.Hint:
		c.Hints = append(c.Hints, a.Text)
	case script.Teaches:
		c.Teaches = a.Text
	case script.BeANode:
		c.Quiz = &a
	case script.Impossible:
		c.Reasons = a.Reasons
	case script.Reach:
		c.Goals = append(c.Goals, a)
		if len(c.Goals) > goalsMax {
			return fmt.Errorf("a challenge can have at most %d goals; remove some", goalsMax)
		}
	case script.Budget:
		c.Budget = a.Moves
		if a.Moves < 1 || a.Moves > movesMax {
			return fmt.Errorf("%d is out of range; write a number of moves from 1 to %d", a.Moves, movesMax)
		}
	case script.Allow:
		allowed, err := parseAllowance(a, c.Meanings())
		c.Allowed = append(c.Allowed, a)
		c.allowances = append(c.allowances, allowed)
		if len(c.allowances) > allowancesMax {
			return fmt.Errorf("a challenge can have at most %d such lines; remove some", allowancesMax)
		}
		return cmp.Or(err, c.checkRequest(allowed.example))
	case script.Do, script.OfLeader:
		return c.checkRequest(a)
	case script.Moves:
		switch a.Verb {
		case "solution":
			c.Solution = a.Lines
		case "shortcut":
			c.Shortcuts = append(c.Shortcuts, a)
		default:
			c.Result = &a
		}
	case script.Say, script.Ask:
		return errors.New("only a lesson can have narration and questions; write the text in a hint or teaches line instead")
	}
	return nil
}

// runSetup runs the script and records its events in c.setup.
func (c *Challenge) runSetup(watch func(*history.History) error) error {
	r, err := script.NewRunner(c.file)
	if err != nil {
		return err
	}
	r.Mute()
	r.Watch(func(int) error {
		if h := r.History(); h.Len() > eventsMax/2 || h.Work() > workMax {
			return fmt.Errorf("the challenge's setup takes too long; make it shorter%.0w", core.ErrLimit)
		}
		if watch == nil {
			return nil
		}
		return watch(r.History())
	})
	for o, more := r.Step(); more; o, more = r.Step() {
		if o.Differs {
			return script.LineError{Line: o.Command.Line, Err: fmt.Errorf("%w; correct this line or the setup above it", o.Err)}
		}
	}
	if r.Stopped() == nil && len(r.History().Cluster().Nodes()) == 0 {
		return errors.New("the challenge has no nodes; begin its setup with a line such as: add-nodes 3 voters=(1,2,3)")
	}
	if r.Stopped() != nil {
		return r.Stopped()
	}
	c.setup = r.History().Events()
	for _, command := range c.file.Commands {
		if goal, is := command.Action.(script.Reach); is {
			if err := c.checkTestable(goal, r.History()); err != nil {
				return script.LineError{Line: command.Line, Err: err}
			}
		}
	}
	return nil
}

// Config returns the configuration of the run in which the challenge is played.
func (c *Challenge) Config() core.Config { return c.file.Config }

// Meanings returns the meanings with which the challenge is played.
func (c *Challenge) Meanings() script.Meanings { return c.file.Meanings }

// IsImpossible reports whether the challenge claims that its goals can't be reached.
func (c *Challenge) IsImpossible() bool {
	return slices.ContainsFunc(c.Reasons, func(r script.Choice) bool { return r.Right })
}

// Definition returns the parts of the challenge that are used to compare it with another.
func (c *Challenge) Definition() *Definition { return c.definition }

// Code is the Code of the challenge's Definition.
func (c *Challenge) Code() string { return c.definition.Code() }

// HasComments reports whether the challenge's script has a comment.
func (c *Challenge) HasComments() bool { return c.file.HasComments() }

// HasStrayComments reports whether Text has something that looks like a comment; see script.StrayComment.
func (c *Challenge) HasStrayComments() bool { return len(c.file.StrayComments()) > 0 }

// MarkedText returns Text with the mark of the challenge's meanings. It is the file to give to players.
func (c *Challenge) MarkedText() string { return script.WithMark(c.Text(), c.Meanings()) }

// Text returns the challenge as a script without comments, mark, solution, shortcuts or result.
func (c *Challenge) Text() string {
	f := script.File{Config: c.Config()}
	for _, command := range c.file.Commands {
		if _, is := command.Action.(script.Moves); !is {
			f.Commands = append(f.Commands, script.Command{Action: command.Action})
		}
	}
	return f.String()
}
