package challenge

import (
	"slices"

	"glassraft/core"
	"glassraft/core/challenge"
	"glassraft/core/history"
	"glassraft/core/script"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/session"
	"glassraft/wasm/picture/panels"
)

// Quiz is the state of a quiz's screen. An answer can't be undone, so the attempt is always at its last move.
type Quiz struct {
	Round  int    // the answered round being reviewed, from 1; 0 if the next round or the score is shown
	Chosen [3]int // the choice for each question of the next round, from 1; 0 if there is none yet
}

// ChoicesPerQuestion is used to encode the argument of action.QuizChoose, which is question*ChoicesPerQuestion +
// choice. Both indexes start at 0.
const ChoicesPerQuestion = 10

// notInQuiz are the actions that would take an answer back, or that need a cluster.
var notInQuiz = []action.ID{
	action.UndoMove, action.RedoMove, action.GoToMove, action.RestartChallenge, action.MakeMove, action.GoToMoveList,
	action.ToggleReasons, action.ChooseReason, action.CheckReason, action.WatchSolution, action.NextMessage,
	action.ChooseRow, action.UnfoldTask,
}

// IsQuiz reports whether the open challenge is a quiz.
func (m *Model) IsQuiz() bool { return m.IsOpen() && m.Mode().Challenge.Quiz != nil }

// IsMarked reports whether the page shows a round of a quiz that has been answered.
func (m *Model) IsMarked() bool { return m.IsQuiz() && m.Mode().Quiz.Round > 0 }

// Answered returns the attempt after each round that has been answered.
func (s *Mode) Answered() []Step { return s.own.steps[min(2, len(s.own.steps)):] }

// Case returns the case that the page shows, with the player's answers if there are any yet. It returns nil while the
// score is shown.
func (s *Mode) Case() (c *challenge.Case, answers []int) {
	switch {
	case s.Quiz.Round > 0:
		a := s.Answered()[s.Quiz.Round-1]
		return a.Before.Case, a.Last.Answers
	case s.Result != nil:
		return nil, nil
	}
	return s.Shown().Case, nil
}

// restartQuiz starts the quiz from the beginning, with a new seed.
func (m *Model) restartQuiz() error {
	s := m.Mode()
	m.quizzesStarted++
	m.keepSolution()
	s.own, s.Quiz, s.Hints = moveSequence{steps: s.own.steps[:1]}, Quiz{}, 0
	return m.Play(challenge.SeedMove(core.Draw(uint64(m.window.Now()), 0, m.quizzesStarted, 0) % 1e9))
}

// chosenAnswers returns the choices for the open case, or nil unless every question has one.
func (m *Model) chosenAnswers() (answers []int) {
	if !m.isAsking() {
		return nil
	}
	s := m.Mode()
	for _, chosen := range s.Quiz.Chosen[:len(s.Shown().Case.Questions)] {
		answers = append(answers, chosen-1)
		if chosen == 0 {
			return nil
		}
	}
	return answers
}

// isAsking reports whether the page shows a case that awaits the player's answers.
func (m *Model) isAsking() bool {
	if !m.IsQuiz() {
		return false
	}
	c, answers := m.Mode().Case()
	return c != nil && answers == nil
}

func (m *Model) chooseAnswer(arg int) error {
	s := m.Mode()
	questions, question, choice := s.Shown().Case.Questions, arg/ChoicesPerQuestion, arg%ChoicesPerQuestion
	if arg < 0 || question >= len(questions) || choice >= len(questions[question].Choices) {
		return action.ErrGone
	}
	s.Quiz.Chosen[question] = choice + 1
	return nil
}

func (m *Model) submitAnswers() error {
	s := m.Mode()
	s.Hints = 0
	if err := m.Play(challenge.AnswerMove(m.chosenAnswers())); err != nil {
		return err
	}
	s.Quiz = Quiz{Round: len(s.Answered())}
	s.focus(FocusOutcome, panels.Selection{})
	return nil
}

// showRound shows an answered round, counted from 1. For any other number, it shows the next unanswered case, or the
// score if the quiz is over.
func (m *Model) showRound(round int) error {
	s := m.Mode()
	s.Quiz.Round = round
	if round < 1 || round > len(s.Answered()) {
		s.Quiz.Round = 0
	}
	s.focus(FocusTask, panels.Selection{})
	return nil
}

// quizKey translates a key's usual action for a quiz: undo and redo go to the previous and the next round, and the
// other actions in notInQuiz do nothing.
func (s *Mode) quizKey(id action.ID) action.Invocation {
	switch {
	case id == action.UndoMove:
		return action.Invocation{ID: action.QuizBack}
	case id == action.RedoMove && s.Quiz.Round > 0:
		return action.Invocation{ID: action.QuizNext}
	case slices.Contains(notInQuiz, id):
		id = ""
	}
	return action.Invocation{ID: id}
}

// LeaveForRun leaves a quiz, and opens in free play the run that the shown case was taken from. If the score is shown,
// it uses the last case. The run is positioned at the delivery of the case's message, or just before it if the player
// hasn't answered yet.
func (m *Model) LeaveForRun() error {
	s := m.Mode()
	c, answers := s.Case()
	if n := len(s.Answered()); c == nil && n > 0 {
		c, answers = s.Answered()[n-1].Before.Case, s.Answered()[n-1].Last.Answers
	}
	if c == nil {
		m.Close()
		return nil
	}
	h, err := history.New(c.Config, session.NewObserver)
	if err != nil {
		return err
	}
	events := c.Events
	if answers == nil {
		events = events[:c.Event-1]
	}
	for _, e := range events {
		if _, err := h.DoAs(history.Origin{Actor: history.Setup}, e); err != nil {
			return err
		}
	}
	m.Remember()
	if err := m.session.Start(script.NewRunnerIn(h, &script.File{})); err != nil {
		return err
	}
	m.offerReturn()
	return m.session.Seek(h.Line()[min(c.Event, len(events))-1])
}

// QuizActions returns the actions of a quiz's screen.
func (m *Model) QuizActions() []action.Action {
	previous := func() int {
		if s := m.Mode(); s.Quiz.Round == 0 {
			return len(s.Answered())
		}
		return m.Mode().Quiz.Round - 1
	}
	return []action.Action{
		{ID: action.QuizChoose, Help: "Choose this answer", Enabled: m.isAsking, Do: action.IntArg(m.chooseAnswer)},
		{
			ID: action.QuizAsk, Label: "Check my answers", Help: "When you have answered every question, let etcd/raft mark your answers",
			Enabled: func() bool { return m.chosenAnswers() != nil }, Do: action.NoArg(m.submitAnswers),
		},
		{
			ID: action.QuizNext, Label: "Next message", Help: "Go on to the next message, or to the score (Right)", Enabled: m.IsMarked,
			Do: func(string) error { return m.showRound(m.Mode().Quiz.Round + 1) },
		},
		{
			ID:      action.QuizBack,
			Label:   "Previous message",
			Help:    "Look at the previous message again (Left)",
			Enabled: func() bool { return m.IsQuiz() && previous() > 0 },
			Do:      func(string) error { return m.showRound(previous()) },
		},
		{ID: action.QuizRound, Help: "Look at this message", Enabled: m.IsQuiz, Do: action.IntArg(m.showRound)},
		{
			ID: action.QuizAgain, Label: "New messages", Help: "Start again with other messages",
			Enabled: func() bool { return m.IsQuiz() && m.Mode().IsOwn() },
			Do: func(string) error {
				if err := m.restartQuiz(); err != nil {
					return err
				}
				return m.showRound(0)
			},
		},
		{
			ID: action.QuizRun, Label: "See it in the run", Help: "See the whole cluster at this moment, in free play; your answers are kept",
			Enabled: m.IsMarked, Do: action.NoArg(m.LeaveForRun),
		},
	}
}
