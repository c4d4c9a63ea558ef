package grade

import (
	"errors"

	"glassraft/core/challenge"
	"glassraft/core/say"
	"glassraft/core/script"
)

// scriptBytesMax limits a result. It is twice what a link can hold.
const scriptBytesMax = 128 << 10

// parsedScript is a challenge or a result that was parsed, but not run. Running a script can take seconds.
type parsedScript struct {
	*challenge.Definition
	text   string
	title  string          // cleaned for display
	result *script.Moves   // nil for a challenge
	mark   script.Meanings // script.MeaningsUnknown if there is none
}

var errNoChallenge = say.Error("it is a script, but neither a challenge nor a result")

func parseScript(text string) (*parsedScript, error) {
	if len(text) > scriptBytesMax {
		return nil, say.Error("it has {bytes} bytes, but the limit is {limit}", len(text), scriptBytesMax)
	}
	f, err := script.Parse(text)
	if err != nil {
		return nil, err
	}
	if !challenge.Is(f) {
		return nil, errNoChallenge
	}
	parsed := &parsedScript{Definition: challenge.DefinitionOf(f), text: text, mark: f.MarkedMeanings()}
	parsed.title = clean(parsed.Title, nameLengthMax)
	for _, command := range f.Commands {
		if moves, is := command.Action.(script.Moves); is && moves.Verb == "result" {
			if parsed.result != nil {
				return nil, script.LineError{Line: command.Line, Err: errors.New("result: given twice")}
			}
			parsed.result = &moves
		}
	}
	return parsed, nil
}

// describe formats an error for non-programmers.
func describe(err error) string {
	if at, is := errors.AsType[script.LineError](err); is {
		return say.Fill("line {line}: {reason}", at.Line, at.Err.Error())
	}
	return err.Error()
}
