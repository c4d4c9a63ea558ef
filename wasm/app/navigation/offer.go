package navigation

import (
	"slices"

	"glassraft/core/say"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/autosave"
	"glassraft/wasm/app/notice"
	"glassraft/wasm/mode/course"
	"glassraft/wasm/mode/lesson/editor"
)

// This file has the notices with which the home page leads back to what the user did last.

// OfferLatestRun shows a notice that offers the newest saved run that the user has touched and that no tab has open, or
// else a draft that is newer. It is called whenever the browser has listed the runs, but acts only once each time
// offerDuringRun is set.
func (m *Model) OfferLatestRun() {
	isDue := m.offerDuringRun == m.autosave.ID() && m.notices.Current.Text == ""
	m.offerDuringRun = ""
	if !isDue {
		return
	}
	var latest autosave.Summary
	runs := m.autosave.Runs()
	if i := slices.IndexFunc(runs, func(r autosave.Summary) bool { return !r.Open && !r.Untouched && !r.Current }); i >= 0 {
		latest = runs[i]
	}
	switch draft := m.lessons.LatestDraft(); {
	case draft.Edited > latest.Written && m.intro.IsOpen():
		m.offerDraft(draft)
	case latest.ID != "":
		m.offerRun(latest)
	}
}

func (m *Model) offerDraft(d editor.Draft) {
	text := say.Text("You were writing a script.")
	if title := editor.TitleOf(d.Text); title != "" {
		text = say.Fill("You were writing “{title}”.", say.Verbatim(title))
	}
	m.showRunNotice(text, notice.NewButton("Continue", action.OpenDraft, d.ID))
}

// offerRun shows a notice with a button that reopens a saved run. For a challenge, it also starts downloading the list,
// because the run will resume with the course's current script.
func (m *Model) offerRun(r autosave.Summary) {
	switch {
	case r.Attempt != nil:
		m.course.FetchChallenges(m.window)
		m.showRunNotice(say.Fill("You were in the challenge “{title}”.", r.Title), openButton("Continue", r.ID))
	case course.IsLink(r.Lesson):
		m.offerCourse(r)
	case r.Lesson != "":
		m.showRunNotice(say.Fill("You were in “{title}”.", r.Title), openButton("Continue", r.ID))
	case m.intro.IsOpen():
		m.showRunNotice("You were in free play.", openButton("Continue", r.ID))
	default:
		text := say.Count(r.Total, "A run of {n} event from {ago} is kept.", "A run of {n} events from {ago} is kept.", m.autosave.FormatAge(r.Written))
		m.showRunNotice(text, openButton("Open it", r.ID), deleteButton(r.ID))
	}
}

// offerCourse offers the step that Continue opens on the course page. r is the latest run, which is in a lesson of the
// course, but need not be at that step.
func (m *Model) offerCourse(r autosave.Summary) {
	if len(m.course.Lessons) == 0 {
		m.offerDuringRun = m.autosave.ID() // OpenFetched tries again.
		m.course.FetchLessons(m.window)
		return
	}
	at, path := course.ParseLink(r.Lesson), m.course.Path()
	next := path.Next
	if !path.Started || next.Name == "" { // The course page has no Continue.
		if !at.IsLookUp || r.IsWork {
			m.showRunNotice(describePlace(r.Title, r.StepOf[0], r.StepOf[1]), openButton("Open it", r.ID))
		}
		return
	}
	steps := len(m.course.StepNames(next.Name))
	step := m.course.ResumeStep(next.Name, steps)
	text := say.Fill("Your next lesson is “{title}”.", next.Title)
	if next.Name == m.course.Latest {
		text = describePlace(next.Title, step, steps)
	}
	resume := notice.NewButton("Continue", action.OpenLesson, next.Name)
	switch isThere := at.Name == next.Name && r.StepOf[0] == step; {
	case isThere && !at.IsLookUp: // The run also has the reader's answers and branches.
		m.showRunNotice(text, openButton("Continue", r.ID))
	case r.IsWork:
		m.showRunNotice(text, resume, openButton("Open the last run", r.ID))
	default:
		m.showRunNotice(text, resume)
	}
}

// describePlace says where the reader was. step is 0 if it is unknown.
func describePlace(title say.Text, step, steps int) say.Text {
	if step == 0 {
		return say.Fill("You were in “{title}”.", title)
	}
	return say.Fill("You were in “{title}”, step {step} of {steps}.", title, step, steps)
}
