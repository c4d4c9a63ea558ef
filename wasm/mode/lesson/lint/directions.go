package lint

import (
	"slices"

	"glassraft/core/script"
	"glassraft/core/view"
	"glassraft/wasm/mode/lesson/player"
	"glassraft/wasm/narration"
	"glassraft/wasm/picture/card"
)

// checkDirections finds the "card" and "show" commands that ask for something that doesn't exist at their step. It
// stops at the first step that can't be played.
func checkDirections(file *script.File) (f findings) {
	p, err := player.New("", file.Text())
	if err != nil {
		return nil
	}
	for step := 1; step <= p.Steps(); step++ {
		if p.RunTo(p.CursorAtStep(step), func() {}) != nil || p.History().Seek(p.CursorEvent()) != nil {
			return f
		}
		p.SyncWithHistory()
		if asked, line, _ := player.Direction[script.Card](&p, step); asked.Node != 0 {
			f.checkCard(&p, asked, line)
		}
		if show, line, has := player.Direction[script.Show](&p, step); has {
			f.checkShow(&p, show, line)
		}
		if try, line, has := player.Direction[script.Try](&p, step); has && p.OpenTry() {
			f.checkOptionCards(&p, try, line)
		}
	}
	return f
}

// checkOptionCards checks that the decisions that a try's options ask for exist. p must have opened the try.
func (f *findings) checkOptionCards(p *player.Model, try script.Try, line int) {
	for i, o := range try.Options {
		if o.Card == nil || o.Card.Node == 0 || p.PlayOption(i) != nil {
			continue
		}
		if stops, err := card.Find(p.History(), p.CardScope(), new(narration.Moments)); err == nil && !stops.HasAskedCard() {
			f.add(line, "option %q: %v hasn't made such a decision, so there is no card to show; name another node or kind of decision", o.Text, o.Card.Node)
		}
	}
}

// checkCard checks that the requested card will be shown. It adds only notes, because lessons that passed in earlier
// releases may break this rule.
func (f *findings) checkCard(p *player.Model, asked script.Card, line int) {
	switch stepStops, err := card.Find(p.History(), p.CardScope(), new(narration.Moments)); {
	case err != nil:
	case !stepStops.HasAskedCard():
		f.note(line, "%v hasn't made such a decision yet, so there is no card to show; name another node or kind of decision, or remove this line", asked.Node)
	case stepStops.IsCardPast():
		f.note(line, "the card won't appear with this narration, because the role, term, vote, log or voters of %v have changed since the decision; "+
			"remove this line, or end the commands above the narration right after the decision", asked.Node)
	}
}

func (f *findings) checkShow(p *player.Model, show script.Show, line int) {
	bands := card.PastBands(p.History(), show)
	has := func(kind view.BandKind) bool {
		return slices.ContainsFunc(bands, func(b view.Band) bool { return b.Kind == kind })
	}
	if show.Votes && !has(view.BandVoted) {
		f.add(line, "there are no votes to show, because no node has voted for another yet or a leadership transfer is under way; remove the word votes")
	}
	if show.Copies && !has(view.BandStored) {
		f.add(line, "there are no copies to show, because no write has been replicated since the latest election and none was committed before it; remove the word copies")
	}
	leader, hasLeader := view.Capture(p.History().Cluster()).Leader()
	switch {
	case !show.Progress:
	case !hasLeader || len(leader.Progress) < 2:
		f.add(line, "there is no progress to show, because no leader has a follower at this point; remove the word progress")
	case !p.Topics().Logs:
		f.add(line, "progress is shown in the logs, which this lesson hides; remove the word progress, or remove logs from the hide line")
	}
}
