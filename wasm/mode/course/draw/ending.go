package draw

import (
	"slices"
	"strconv"
	"strings"

	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/mode/course"
	"glassraft/wasm/picture/card"
	"glassraft/wasm/picture/stage"
	stagedraw "glassraft/wasm/picture/stage/draw"
	"glassraft/wasm/ui"
	"glassraft/wasm/vdom"
)

// drawEnding draws the ending of the one-hour path: three pictures from its lessons, and up to three suggestions for
// what to do next.
func drawEnding(b *ui.Builder, m *app.Model) {
	const page = "ending.page"
	// Cache the group, because drawing each picture requires running its lesson.
	stamp := [3]any{m.Course.EncodeAchievements(), len(m.Course.Challenges), m.Navigation.CoveredMode()}
	b.AddGroup(page, stamp, func() {
		e := m.Course.Ending()
		b.Add(ui.RootCourse, page, "div", "class", "course-page course-ending", "data-page", "course", "data-testid", "ending")
		head := b.Add(page, "ending.head", "div", "class", "course-head")
		heading := b.Add(head, "ending.words", "div")
		b.Text(heading, "ending.title", "h2", "That was Raft.", "tabindex", "-1", "data-focus", "yes")
		b.Text(heading, "ending.idea", "p", say.Fill("{count} lessons, and one idea behind them: any two majorities share a node.", e.Lessons))
		drawCourseBack(b, m, head)
		recaps := b.Add(page, "ending.recaps", "div", "class", "recaps")
		for _, l := range e.Recaps {
			key := b.Add(recaps, "ending.recap."+l.Name, "div", "data-testid", "recap")
			if still, err := app.NewStill(l, ringSize); err == nil { // If this fails, the text is still shown.
				drawRing(b, key, still)
			}
			b.Text(key, key+".title", "h3", l.Recap.Title)
			b.Text(key, key+".reason", "p", l.Recap.Reason)
		}
		drawSuggestions(b, b.Add(page, "ending.ways", "div", "class", "ways-on"), e)
	})
}

var ringSize = stage.Size{Width: 484, Height: 424}

// drawRing draws a non-interactive picture of the nodes, bands and walls of still, which is a separate app.Model. It
// draws them with its own Builder, and then copies the elements into b.
func drawRing(b *ui.Builder, parent string, still *app.Model) {
	var own ui.Builder
	var look ui.Look
	look.Stage.Past = card.PastBands(still.Session.History(), card.Show{Copies: true})
	if len(look.Stage.Past) < 2 { // A recap should show two majorities that overlap, so include the votes.
		look.Stage.Past = card.PastBands(still.Session.History(), card.Show{Votes: true, Copies: true})
	}
	own.BeginScene(look)
	for _, draw := range []ui.DrawFunc{stagedraw.Ground, stagedraw.Nodes, stagedraw.Labels} {
		own.BeginPart()
		draw(&own, still)
	}
	elements := own.EndScene().All()
	view := still.Stage.Plan().View
	box := ui.Coord(view.Left) + " " + ui.Coord(view.Top) + " " + ui.Coord(view.Right-view.Left) + " " + ui.Coord(view.Bottom-view.Top)
	svg := b.Add(parent, parent+".ring", "svg:svg", "class", "stage", "viewBox", box, "aria-hidden", "true")
	// copies maps the key of each original element to the key of its copy.
	copies := map[string]string{ui.RootLinks: svg, ui.RootNodes: svg, ui.RootOverlay: svg}
	for _, e := range elements {
		if to, isOnStage := copies[e.Parent]; isOnStage {
			copies[e.Key] = b.Add(to, svg+"."+e.Key, e.Tag)
			b.LastElement().Text = e.Text
			b.LastElement().Attrs = slices.DeleteFunc(slices.Clone(e.Attrs), isInteractionAttr)
		}
	}
}

// isInteractionAttr reports whether an attribute lets the user or a test operate an element.
func isInteractionAttr(a vdom.Attr) bool {
	return a.Name == "role" || a.Name == "tabindex" || strings.HasPrefix(a.Name, "aria-") || strings.HasPrefix(a.Name, "data-")
}

func drawSuggestions(b *ui.Builder, parent string, e course.Ending) {
	way := func(name string, title, text say.Text) (buttons string) {
		key := b.Add(parent, "ending."+name, "div")
		b.Text(key, key+".title", "h3", title)
		b.Text(key, key+".text", "p", text)
		return b.Add(key, key+".buttons", "div", "class", "buttons")
	}
	button := func(row, name string, label say.Text, id action.ID, arg string, pairs ...string) {
		b.Text(row, row+"."+name, "button", label,
			append(pairs, "type", "button", "data-act", string(id), "data-arg", arg, "data-testid", "ending-"+name)...)
	}
	if c := e.Challenge; c.Name != "" {
		text := say.Fill("You make the moves, and the real library answers. Begin with “{challenge}”.", c.Title)
		button(way("challenge", "Now try to break it", text), "challenge", "Play a challenge", action.OpenChallenge, c.Name, "class", "primary")
	}
	if missed := len(e.Missed); e.Answered > 0 {
		text := say.Count(missed, "{n} question surprised you. Try it again:", "{n} questions surprised you. Try them again:")
		if missed == 0 {
			text = ui.Either(e.Right == e.Answered, say.Text("Nothing surprised you."), say.Text("You have since got the others right, too."))
		}
		title := say.Count(e.Answered, "You predicted {right} of {n} outcome", "You predicted {right} of {n} outcomes", e.Right)
		row := way("questions", title, text)
		for i, q := range e.Missed {
			name := "missed-" + strconv.Itoa(i)
			key := b.Add(row, row+"."+name, "button", "type", "button", "class", "missed",
				"data-act", string(action.OpenLesson), "data-arg", q.Link, "data-testid", "ending-"+name)
			b.Text(key, key+".lesson", "small", ui.Spaced(q.Lesson))
			b.Text(key, key+".question", "span", q.Text)
		}
	}
	rest := way("course", "What the hour left out", "Changing members, disks that fail, leases, and runs that surprise experts.")
	button(rest, "course", "See the whole course", action.ListLessons, "")
}
