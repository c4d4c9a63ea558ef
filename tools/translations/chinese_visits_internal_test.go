package main

import (
	"encoding/json"
	"fmt"
	"strconv"

	"github.com/stretchr/testify/require"

	"glassraft/core/challenge"
	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/dialogs/share"
	screen "glassraft/wasm/mode/challenge"
	"glassraft/wasm/mode/course"
	"glassraft/wasm/picture/panels"
	"glassraft/web"
)

// send sends a message and reads the page, which shows the error if there is one.
func (r *reader) send(msg app.Msg) {
	_ = r.Update(msg)
	r.look()
}

// do runs an action, which must succeed, and reads the page.
func (r *reader) do(id action.ID, arg any) {
	require.NoError(r.t, r.Update(app.Act{ID: id, Arg: fmt.Sprint(arg)}), "%s: %s %v", r.place, id, arg)
	r.look()
}

// try runs each of the actions that is possible.
func (r *reader) try(ids ...action.ID) {
	for _, id := range ids {
		if r.can(id) {
			r.send(app.Act{ID: id})
		}
	}
}

func (r *reader) can(id action.ID) bool {
	a, _ := r.Dispatcher.ByID(id)
	return a.Enabled()
}

// visitPages visits free play, the introduction, some errors and the course page.
func visitPages(r *reader) {
	r.open("free play")
	r.send(app.Start{Window: browser.Window{Address: "https://example.org/", TabID: "a", Clock: func() int64 { return 1 }}})
	r.Appearance.ReducedMotion = true
	r.do(action.GoHome, "")
	r.place = "the introduction"
	r.do(action.StartIntro, "")
	r.stepThrough(0)
	r.open("a link or a file that can't be opened")
	for _, fragment := range []string{"run1.broken", "run9.new", "lesson1.1.broken", "result1.broken", "lesson.none.1", "lesson.01a.999", "challenge.none", "anything"} {
		r.send(app.OpenLink{Fragment: fragment})
	}
	for _, content := range []string{"", "\x00\x01"} {
		r.send(app.FileOpened{Name: "file.txt", Content: []byte(content)})
	}
	r.open("given logs")
	for _, question := range []string{"5.1,2/1,2/1", "3.1,2/1,2/1,3", "3.1,2/1,3/1,4", "3.1,2,3/-", "x", "1.1/1"} {
		r.send(app.OpenLink{Fragment: "given1." + question})
		r.send(app.Act{ID: action.ShowAnswers})
	}
	r.open("the course page")
	for _, done := range []bool{false, true} {
		r.do(action.ListLessons, "")
		r.do(action.Challenges, "")
		for i, l := range lessons {
			r.Course.RecordProgress(l.Name, course.Progress{Step: 2, Steps: 9, Done: done || i%2 == 0})
		}
		for i, c := range challenges {
			r.Course.RecordSolved(c.Name, c.Best+i%2)
		}
	}
	r.do(action.ListLessons, "")
	questions, _ := web.Questions() // Another test reports the faults.
	list, _ := json.Marshal(questions)
	r.send(app.FileFetched{Path: web.QuestionsIndex, Content: list})
	r.Course.BuildIndex(nil)
	for _, query := range []string{"快照", "鲸鱼"} {
		r.send(app.Input{Field: course.QueryField, Text: query})
	}
}

// visitDialogs opens each menu, runs each action and submits its dialog, with and without a leader.
func visitDialogs(r *reader) {
	const three = "glassraft 1\nadd-nodes 3 voters=(1,2,3)\n"
	for _, text := range []string{three, three + "campaign 1\nstabilize\npropose 1 set x 1\nstabilize\ncopy-disk 3\ncrash 3\n"} {
		open := func(place string) {
			r.open(place)
			require.NoError(r.t, r.Load(text))
		}
		open("the menus")
		for _, node := range []int{2, 3} {
			r.do(action.ToggleMenu, action.MainMenu)
			r.do(action.ToggleMenu, action.BarMenu)
			r.do(action.SelectNode, node)
		}
		r.do(action.Share, "")
		for _, way := range []string{share.WayEmbed, share.WayQRCode, share.WayHandout} {
			r.send(app.Act{ID: action.ShareAs, Arg: way})
		}
		for _, a := range r.Dispatcher.All() {
			// An action without a label needs an argument. A new lesson or challenge begins as the user's own text, in English.
			if a.Label == "" || a.ID == action.NewLesson || a.ID == action.NewChallenge {
				continue
			}
			open("the action " + string(a.ID))
			if r.try(a.ID); r.Dialogs.IsOpen() {
				r.send(app.Submit{})
			}
		}
	}
	visitComparisons(r)
}

// visitComparisons asks What if about runs that lead to different kinds of headline.
func visitComparisons(r *reader) {
	const led = "glassraft 1\nconfig checkquorum=true\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\n"
	for run, options := range map[string]string{
		"add-clients 2\npause 1\npropose 2 set x 1\nrun for 1s\n": "read-only=lease-based",
		"add-clients 2\nrun for 100ms\ncrash 1\n":                 "election-tick=1000",
		"crash 1\nrun for 600ms\npause leader\n":                  "election-tick=1000",
		"run for 1s\n":                                            "inflight=4 max-size-per-msg=64",
	} {
		r.open("what if " + options)
		require.NoError(r.t, r.Load(led+run))
		r.do(action.WhatIf, "")
		r.send(app.Input{Field: "more", Text: options})
		r.send(app.Submit{})
		r.send(app.Animate{})
		require.True(r.t, r.WhatIf.IsAnswered())
		r.do(action.ShowMoment, "1:1:0:false")
	}
}

// visitLessons plays each lesson once for each answer that its questions have, so that every answer is explained.
func visitLessons(r *reader) {
	for _, l := range lessons {
		for answer, answers := 0, 1; answer < answers; answer++ {
			r.open("the lesson " + l.Name)
			r.do(action.OpenLesson, l.Name)
			answers = r.stepThrough(answer)
			require.True(r.t, r.Lessons.Player().Slide().Finished, l.Name)
		}
		r.try(action.LessonHint, action.LessonHint, action.LessonHint, action.LessonExplore)
		r.do(action.ShowTab, panels.TabParts)
	}
}

// stepThrough plays the open lesson with this answer to each question, and returns the largest number of answers to one.
func (r *reader) stepThrough(answer int) (answers int) {
	for r.can(action.LessonNext) {
		if n := len(r.Lessons.Player().Slide().Choices); n > 0 {
			answers = max(answers, n)
			r.do(action.LessonAnswer, answer%n)
		}
		r.do(action.LessonNext, "")
	}
	return answers
}

func visitChallenges(r *reader) {
	for _, c := range challenges {
		r.open("the challenge " + c.Name)
		r.do(action.OpenChallenge, c.Name)
		if r.Challenges.IsQuiz() {
			r.answerQuiz()
		} else {
			r.solve()
		}
		r.try(action.HandIn, action.Share)
	}
}

func (r *reader) solve() {
	c := r.Challenges.Mode().Challenge
	for range c.Hints {
		r.do(action.ShowHint, "")
	}
	r.try(action.NextMessage, action.GoToMoveList)
	for _, right := range []bool{false, true} {
		for i, reason := range c.Reasons {
			if reason.Right == right && r.can(action.ToggleReasons) {
				if !r.Challenges.Mode().Claiming {
					r.do(action.ToggleReasons, "")
				}
				r.do(action.ChooseReason, i)
				r.do(action.CheckReason, "")
				if !right {
					r.try(action.RestartChallenge)
				}
			}
		}
	}
	for i, move := range c.Solution {
		if r.Challenges.Attempt().Verdict() == challenge.Solved {
			break
		}
		r.try([]action.ID{action.GoToMoveList, action.NextMessage}[i%2])
		r.do(action.MakeMove, move)
	}
	require.Equal(r.t, challenge.Solved, r.Challenges.Attempt().Verdict(), r.place)
	r.try(action.ReplayWithRules, action.EndReplay, action.WatchSolution, action.RedoMove, action.EndReplay)
}

// answerQuiz answers every other round wrongly.
func (r *reader) answerQuiz() {
	for round := 0; r.can(action.QuizChoose); round++ {
		r.try(action.ShowHint)
		c, _ := r.Challenges.Mode().Case()
		for i, q := range c.Questions {
			r.do(action.QuizChoose, i*screen.ChoicesPerQuestion+(q.Right+round%2)%len(q.Choices))
		}
		r.do(action.QuizAsk, "")
		r.do(action.QuizNext, "")
	}
	require.NotEmpty(r.t, r.Challenges.Mode().Answered(), r.place)
}

// visitRuns reads the explanation of every event in twenty random runs. The tabs and selections take turns.
func visitRuns(r *reader) {
	configs := []string{"", "async-storage-writes=true", "prevote=true checkquorum=true", "async-storage-writes=true prevote=true checkquorum=true"}
	tabs := []string{panels.TabStory, panels.TabNext, panels.TabInspector, panels.TabWhy, panels.TabReference}
	for seed := range 20 {
		r.open("the run with the seed " + strconv.Itoa(seed))
		require.NoError(r.t, r.Session.Load(fmt.Sprintf("glassraft 1\nconfig seed=%d %s\nadd-nodes 5 voters=(1,2,3,4) learners=(5)\n"+
			"add-clients 2 operations=20 reads=25%%\nhostility cruel seed=%[1]d compact-after=3\nrun for 3s log-level=none\n", seed+1, configs[seed%len(configs)])))
		r.look()
		events := r.Session.Frame.Event
		require.NoError(r.t, r.Seek(0))
		for turn := seed; r.Session.Frame.Event < events; turn++ {
			for range min(40, events-r.Session.Frame.Event) {
				require.NoError(r.t, r.Forward(1))
				r.check(say.Shown(r.Session.Explanation.Sentence), "the explanation") // Drawing every event would take minutes.
			}
			r.send(app.Act{ID: action.SetView, Arg: []string{"messages", "nodes", "nodes", "nodes"}[turn%4]})
			r.send(app.Act{ID: action.ShowTab, Arg: tabs[(turn+turn/len(tabs))%len(tabs)]})
			r.send([]app.Act{
				{ID: action.SelectNode, Arg: strconv.Itoa(turn/5%5 + 1)}, {ID: action.SelectMessage}, {ID: action.SelectEntry, Arg: strconv.Itoa(turn%7 + 1)},
				{ID: action.SelectClient}, {ID: action.SelectClient, Arg: "C1"},
			}[turn%5])
		}
	}
}
