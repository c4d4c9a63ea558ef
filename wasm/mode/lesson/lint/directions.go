package lint

import (
	"fmt"
	"slices"

	"glassraft/core/script"
	"glassraft/core/view"
	"glassraft/wasm/mode/lesson/player"
	"glassraft/wasm/narration"
	"glassraft/wasm/picture/card"
)

// checkDirections finds the lines "card" and "show" that name what isn't there. It stops where the lesson can't be played.
func checkDirections(file *script.File) (f findings) {
	p, err := player.New("", file.Text())
	if err != nil {
		return nil
	}
	for step := 1; step <= p.Steps(); step++ {
		if p.RunTo(p.CursorAtStep(step), func() {}) != nil || p.History().Seek(p.CursorEvent()) != nil {
			return f
		}
		if asked, line, _ := player.Direction[script.Card](&p, step); asked.Node != 0 {
			f.checkCard(&p, asked, line)
		}
		if show, line, has := player.Direction[script.Show](&p, step); has {
			f.checkShow(&p, show, line)
		}
	}
	return f
}

// checkCard adds only notes, because released lessons may have such lines.
func (f *findings) checkCard(p *player.Model, asked script.Card, line int) {
	var text string
	switch stepStops, err := card.Find(p.History(), p.CardScope(), new(narration.Moments)); {
	case err != nil:
		return
	case !stepStops.HasAskedCard():
		text = fmt.Sprintf("%v has made no such decision so far, so the step has no card; name another node or kind", asked.Node)
	case stepStops.IsCardPast():
		text = fmt.Sprintf("%v has changed since this decision, so only its stop shows the card; "+
			"to show it with the text, end the step right after the decision", asked.Node)
	default:
		return
	}
	*f = append(*f, Finding{Line: line, Text: text, IsNote: true})
}

func (f *findings) checkShow(p *player.Model, show script.Show, line int) {
	bands := card.PastBands(p.History(), show)
	has := func(kind view.BandKind) bool {
		return slices.ContainsFunc(bands, func(b view.Band) bool { return b.Kind == kind })
	}
	if show.Votes && !has(view.BandVoted) {
		f.add(line, "no candidate has had another node's vote so far, or a leader is handing over; remove the word votes")
	}
	if show.Copies && !has(view.BandStored) {
		f.add(line, "no two nodes have stored an entry since the newest election, and it follows no committed write; remove the word copies")
	}
	leader, hasLeader := view.Capture(p.History().Cluster()).Leader()
	switch {
	case !show.Progress:
	case !hasLeader || len(leader.Progress) < 2:
		f.add(line, "no leader has a follower here, so there is no Match or Next; remove the word progress")
	case !p.Topics().Logs:
		f.add(line, "Match and Next are drawn in the logs, which the lesson hides; remove the word progress, or the line hide")
	}
}
