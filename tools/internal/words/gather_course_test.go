package words_test

import (
	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/course"
	"glassraft/web"
)

// coursePage collects the texts of the course page: while it loads, with every chapter, with a query, and after each lesson.
func (g *gatherer) coursePage() {
	m := g.page()
	update := func(msg app.Msg) {
		require.NoError(g.t, m.Update(msg))
		g.look(m)
	}
	m.Course.Lessons = nil
	update(app.Act{ID: action.ListLessons})
	update(app.FileFetched{Path: web.ScriptsIndex, Error: "the server answered 404"})
	update(app.FileFetched{Path: web.LessonsIndex, Error: "the server answered 404"})
	update(app.Act{ID: action.Challenges})
	update(app.FileFetched{Path: web.ChallengesIndex, Error: "the server answered 404"})
	m.Course.Lessons, m.Course.Challenges, m.Course.ChallengesError = web.Lessons(), web.Challenges(), ""
	for _, extraMoves := range []int{1, 0} {
		update(app.Act{ID: action.Challenges})
		for _, c := range m.Course.Challenges {
			m.Course.RecordSolved(c.Name, c.Best+extraMoves)
			update(app.Act{ID: action.Challenges})
		}
	}
	update(app.Act{ID: action.ListLessons})
	for _, query := range []string{"a", "two-leaders", "byzantine generals", ""} {
		update(app.Input{Field: course.QueryField, Text: query})
	}
	for _, l := range web.Lessons() {
		for _, done := range []bool{false, true} {
			m.Course.RecordProgress(l.Name, course.Progress{Step: 2, Steps: 9, Done: done})
			update(app.Act{ID: action.ListLessons})
			m.Course.RecordRead(l.Name)
			m.Course.RecordTask(l.Name)
			update(app.Act{ID: action.ListLessons})
		}
	}
	for _, id := range []action.ID{action.OpenFirstLesson, action.ListLessons, action.GoToFreePlay, action.NewChallenge} {
		update(app.Act{ID: id})
	}
}
