package app

import (
	"slices"

	"glassraft/core/say"
	"glassraft/core/script"
	"glassraft/wasm/mode/lesson/player"
	"glassraft/wasm/picture/stage"
	"glassraft/web"
)

// NewStill returns a model for drawing a still image of a lesson, at the step or try option that l.Recap names. Its
// stage has the given size, and shows only the ring. The ending of the one-hour path uses these images as a recap.
func NewStill(l web.Lesson, size stage.Size) (*Model, error) {
	p, err := player.New(l.Title, l.Text)
	if err != nil {
		return nil, err
	}
	step := slices.Index(p.StepNames(), l.Recap.Step) + 1
	if err := p.RunTo(p.CursorAtStep(step), func() {}); err != nil {
		return nil, err
	}
	p.SyncWithHistory()
	hasOption := l.Recap.Option > 0 && p.OpenTry() && l.Recap.Option <= len(p.Try().Options)
	if step == 0 || l.Recap.Option > 0 && !hasOption {
		return nil, say.Error("This lesson has no such step.")
	}
	if hasOption {
		if err := p.PlayOption(l.Recap.Option - 1); err != nil {
			return nil, err
		}
	}
	m, err := New(DefaultCluster())
	if err != nil {
		return nil, err
	}
	if err := m.Session.Start(script.NewRunnerIn(p.History(), &script.File{})); err != nil {
		return nil, err
	}
	m.Stage.SetContents(stage.Contents{Seats: len(m.Session.Frame.Nodes)})
	m.Stage.Resize(size)
	return m, nil
}
