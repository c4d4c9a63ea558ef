package preview

import (
	"glassraft/core/challenge"
	"glassraft/core/script"
	"glassraft/wasm/mode/lesson/editor"
	"glassraft/wasm/mode/lesson/player"
)

// target is what a preview shows. The zero value means that there is no preview.
type target struct {
	file   *script.File
	step   int // from 1; 0 for the start of a challenge
	isTry  bool
	option int // the option of the step's try, from 1; 0 for none
}

// targetOf returns the target for a line: the last step that begins at or above the line, or else the first step. If
// the line is inside a try, the target includes the try and the option that contains the line.
func targetOf(at editor.Place) target {
	t := target{file: at.File}
	if at.File == nil || challenge.Is(at.File) {
		return t
	}
	for i, c := range at.File.Commands {
		if c.Line > at.Line {
			break
		}
		if script.Speaks(c.Action) {
			t.step++
		}
		_, end, _ := at.File.Span(i)
		if _, isTry := c.Action.(script.Try); !isTry || at.Line > end {
			continue
		}
		t.isTry = true
		for _, line := range at.File.OptionLines(i) {
			if line <= at.Line {
				t.option++
			}
		}
	}
	t.step = max(t.step, 1)
	return t
}

// reach moves a player and its history to the target, and reports whether it got there. If not, it leaves them at the
// last step that it reached.
func (t target) reach(p *player.Model) (reached bool, err error) {
	cursor := p.Len()
	if t.step > 0 {
		cursor = p.CursorAtStep(t.step)
	}
	reached = p.RunTo(cursor, func() {}) == nil
	if !reached {
		_ = p.RunTo(min(p.CursorAtStep(p.Step()), p.CommandsRun()), func() {}) // This runs no new commands.
	}
	if err := p.History().Seek(p.CursorEvent()); err != nil {
		return false, err
	}
	p.SyncWithHistory()
	if !reached || !t.isTry || !p.OpenTry() || t.option == 0 {
		return reached, nil
	}
	if err := p.PlayOption(t.option - 1); err != nil {
		return false, err
	}
	return true, p.History().Seek(p.CursorEvent())
}
