package draw

import (
	"strconv"

	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/mode/course"
	"glassraft/wasm/ui"
)

const challengesAbout say.Text = "You make the moves. Some can’t be done, and you say why."

// drawFeaturedChallenges draws the course page's section with one challenge of each kind.
func drawFeaturedChallenges(b *ui.Builder, m *app.Model, page string) {
	featured := m.Course.FeaturedChallenges()
	if len(featured) == 0 {
		return
	}
	section := b.Add(page, "course.featured", "div")
	bar := drawCourseHeading(b, section, "Challenges", challengesAbout)
	b.Text(bar, bar+".all", "button", say.Count(len(m.Course.Challenges), "All {n} challenge", "All {n} challenges"), "type", "button",
		"data-act", string(action.Challenges), "data-testid", "all-challenges")
	list := b.Add(section, section+".list", "ul", "class", "challenge-cards")
	for _, c := range featured {
		drawChallengeCard(b, m, list, c)
	}
}

// drawChallengesPage draws all challenges by chapter. It must not reveal which unsolved challenges are impossible.
func drawChallengesPage(b *ui.Builder, m *app.Model) {
	page := b.Add(ui.RootCourse, "challenges.page", "div", "class", "course-page", "data-page", "challenges", "data-testid", "challenge-list")
	all := m.Course.ChallengeItems()
	drawChallengesHead(b, m, page, all)
	for len(all) > 0 {
		count, solved := 0, 0
		for ; count < len(all) && all[count].Chapter == all[0].Chapter; count++ {
			if all[count].Solved {
				solved++
			}
		}
		section := b.Add(page, "challenges.chapter."+all[0].Name, "div")
		total := say.Count(count, "{n} challenge", "{n} challenges")
		progress := ui.Either(solved > 0, say.Fill("{count} of {total} solved", solved, count), total)
		drawCourseHeading(b, section, all[0].Chapter, progress)
		list := b.Add(section, section+".list", "ul", "class", "challenge-cards")
		for _, c := range all[:count] {
			drawChallengeCard(b, m, list, c)
		}
		all = all[count:]
	}
	drawOwnLessons(b, m, page)
}

// drawChallengesHead draws the title, the player's progress or why there are no challenges, and the primary button.
func drawChallengesHead(b *ui.Builder, m *app.Model, page string, all []course.ChallengeItem) {
	head := b.Add(page, "challenges.head", "div", "class", "course-head")
	heading := b.Add(head, "challenges.words", "div")
	failure, solved := m.Course.ChallengesError, m.Course.Totals().Challenges
	b.Text(heading, "challenges.title", "h2", "Challenges", "tabindex", "-1", "data-focus", strconv.FormatBool(failure != ""))
	status := challengesAbout
	switch {
	case len(all) == 0:
		status = "Loading the challenges …"
	case solved == len(all):
		status = say.Fill("You have solved all {count}. Can you do any of them in fewer moves?", solved)
	case solved > 0:
		status = say.Fill("You make the moves. Some can’t be done, and you say why. You have solved {count} of {total}.", solved, len(all))
	}
	b.Text(head, "challenges.open", "button", "Open a file", "type", "button", "class", "open-file",
		"title", "Open a challenge or a result from a file", "data-act", string(action.OpenFile), "data-testid", string(action.OpenFile))
	drawCourseBack(b, m, head)
	if failure != "" {
		b.Text(heading, "challenges.error", "p", say.Fill("The challenges could not be loaded: {error}", failure), "class", "error", "role", "alert", "data-testid", "library-error")
		b.Text(head, "challenges.retry", "button", "Try again", "type", "button", "class", "primary", "data-act", string(action.Challenges), "data-testid", "course-retry")
		return
	}
	b.Text(heading, "challenges.status", "p", status, "role", "status", "data-testid", "challenges-status")
	for _, c := range all {
		if !c.Solved {
			button := addChallengeLink(b, head, c, "challenges-next", "primary")
			b.Text(button, button+".label", "span", say.Fill(ui.Either(solved > 0, "Continue: {title}", "Start: {title}"), c.Title))
			b.LineIcon(button, ui.IconArrow)
			return
		}
	}
}

// addChallengeLink adds an empty link that opens a challenge.
func addChallengeLink(b *ui.Builder, parent string, c course.ChallengeItem, testID, class string) string {
	return b.Add(parent, parent+".button", "a", "href", "#"+course.ChallengeLink(c.Name), "class", class,
		"data-act", string(action.OpenChallenge), "data-arg", c.Name, "data-testid", testID)
}

func drawChallengeCard(b *ui.Builder, m *app.Model, list string, c course.ChallengeItem) {
	key := b.Add(list, list+"."+c.Name, "li")
	button := addChallengeLink(b, key, c, "challenge."+c.Name, ui.When(c.Solved, "solved"))
	picture := b.Add(button, key+".picture", "svg:svg", "viewBox", "0 0 64 64", "class", "challenge-picture", "aria-hidden", "true")
	for i, shape := range challengePictures[c.Kind] {
		b.Add(picture, picture+"."+strconv.Itoa(i), "svg:path", "class", shape[0], "d", shape[1])
	}
	b.Text(button, key+".title", "span", c.Title, "class", "name")
	b.Text(button, key+".task", "span", c.Task, "class", "goal")
	facts := b.Add(button, key+".facts", "span", "class", "lesson-facts")
	if c.Solved {
		b.Text(facts, key+".solved", "span", describeSolved(c), "class", "solved", "data-testid", "solved."+c.Name)
	}
	if c.Level != "" {
		b.Text(facts, key+".level", "span", c.Level)
	}
	if after := m.Course.Lesson(c.After).Title; after != "" && !c.Solved {
		b.Text(facts, key+".after", "span", say.Fill("Best after “{lesson}”", after))
	}
}

// describeSolved compares the player's moves with the best known ones.
func describeSolved(c course.ChallengeItem) say.Text {
	switch {
	case c.Best == 0:
		return "Solved"
	case c.Moves > c.Best:
		return say.Count(c.Moves, "Solved in {n} move, best known {best}", "Solved in {n} moves, best known {best}", c.Best)
	case c.Moves < c.Best:
		return say.Count(c.Moves, "Solved in {n} move, a new record", "Solved in {n} moves, a new record")
	}
	return say.Count(c.Moves, "Solved in {n} move, the best known", "Solved in {n} moves, the best known")
}

// challengePictures holds the icon for each kind of challenge, as pairs of a CSS class and an SVG path in a 64 by 64
// view box.
var challengePictures = map[string][][2]string{
	course.KindVotes: {
		{"t1 solid", "M32 3a8 8 0 1 0 .01 0"},
		{"t1", "M54 19a8 8 0 1 0 .01 0 M46 45a8 8 0 1 0 .01 0"},
		{"t0", "M10 19a8 8 0 1 0 .01 0 M18 45a8 8 0 1 0 .01 0"},
	},
	course.KindNode: {
		{"t4 solid", "M17 2h30a7 7 0 0 1 0 14H17a7 7 0 0 1 0-14"},
		{"t3", "M32 23a19 19 0 1 0 .01 0 M27 37a5 5 0 1 1 8 4q-3 2-3 5 M32 51v.5"},
	},
	course.KindLogs: {
		{"t1 pale", "M5 4h23v14H5z M5 25h23v14H5z M5 46h23v14H5z"},
		{"t1", "M36 4h23v14H36z M36 25h23v14H36z"},
		{"t2", "M36 46h23v14H36z"},
	},
	course.KindRule: {
		{"t0", "M29 4 9 11v17q0 22 20 32l2-13-7-11 8-10-5-11z"},
		{"t6 pale", "M37 4l19 7v17q0 22-20 32l2-13-7-11 8-10-4-11z"},
	},
}
