package draw

import (
	"cmp"
	"strconv"

	"glassraft/core"
	"glassraft/core/challenge"
	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	game "glassraft/wasm/mode/challenge"
	"glassraft/wasm/ui"
)

// drawQuiz draws a quiz, apart from its task. It shows either a case with its questions, or the final score.
func drawQuiz(b *ui.Builder, m *app.Model, s *game.Mode) {
	c, answers := s.Case()
	b.AddGroup("quiz.left", nil, func() {
		if left := b.Add(ui.RootQuiz, "quiz.left", "div"); c != nil {
			drawQuizPicture(b, left, c, answers != nil)
		} else {
			drawQuizRecap(b, left, s)
		}
	})
	b.AddGroup("quiz.right", nil, func() {
		right := b.Add(ui.RootChallengePanel, "quiz.right", "div", "class", "quiz-side")
		// This element is kept between rounds, because screen readers only announce changes in an existing live region.
		b.Text(right, "quiz.status", "p", describeAnswers(c, answers), "class", "aside", "data-speak", "parts", "data-testid", "quiz-status")
		if c != nil {
			drawQuizRound(b, right, m, s, c, answers)
		} else {
			drawQuizScore(b, right, m, s)
		}
	})
	drawQuizRounds(b, s)
}

// quizTask returns the heading of a quiz, and a phrase that says which node the player is.
func quizTask(s *game.Mode) (task, who string) {
	c, _ := s.Case()
	if c == nil {
		return s.Challenge.Task, ""
	}
	return c.Task, say.Fill("you are {node}, and you see only what {node} sees", core.NodeID(c.Message.GetTo()))
}

func describeAnswers(c *challenge.Case, answers []int) (text say.Text) {
	for i, answer := range answers {
		if q := c.Questions[i]; answer != q.Right {
			text += ui.Spaced(say.Fill("Wrong: {question} The library says: {answer}. {reason}", q.Text, q.Choices[q.Right], q.Why))
		}
	}
	return ui.Either(text == "" && answers != nil, "All your answers are right.", text)
}

func drawQuizRound(b *ui.Builder, parent string, m *app.Model, s *game.Mode, c *challenge.Case, answers []int) {
	for i, q := range c.Questions {
		if answers == nil {
			drawQuizQuestion(b, parent, i, q, s.Quiz.Chosen[i]-1, false)
		} else {
			drawQuizQuestion(b, parent, i, q, answers[i], true)
		}
	}
	row := b.Add(parent, "quiz.buttons", "div", "class", "buttons")
	if answers != nil {
		isLast := s.Quiz.Round == len(s.Answered()) && (s.Result != nil || s.Shown().Case == nil)
		drawMainButton(b, row, m, s, action.QuizNext, "", ui.When(isLast, "See the score"), "")
		b.ActionButton(b.Add(row, "quiz.links", "span", "class", "links"), m, action.QuizRun, "")
		return
	}
	drawMainButton(b, row, m, s, action.QuizAsk, "", "", "")
	if len(s.Challenge.Hints) > 0 {
		b.ActionButton(row, m, action.ShowHint, ui.When(s.Hints > 0, "Another hint"))
	}
	hints := b.Add(parent, "quiz.hints", "div", "class", "outcome", "data-speak", "parts", "data-in-view", focusAt(s, game.FocusHints))
	for i, hint := range s.Challenge.Hints[:s.Hints] {
		b.Text(hints, "quiz.hint."+strconv.Itoa(i), "p", hint, "class", "tip", "data-testid", "quiz-hint")
	}
}

// drawQuizQuestion draws a question with a button for each choice. chosen is the index of the selected choice, or -1.
// If marked is set, the player has answered, so it also shows the right answer and the explanation.
func drawQuizQuestion(b *ui.Builder, parent string, index int, q challenge.Question, chosen int, marked bool) {
	n, right := strconv.Itoa(index+1), chosen == q.Right
	key := b.Add(parent, "quiz.question."+n, "div", "class", "quiz-question", "role", "group", "aria-label", q.Text, "data-testid", "quiz-question")
	drawQuizMark(b, key, n, marked, right)
	b.Text(key, key+".text", "h3", q.Text)
	row := b.Add(key, key+".choices", "div", "class", "choices")
	for i, choice := range q.Choices {
		arg := strconv.Itoa(index*game.ChoicesPerQuestion + i)
		b.Text(row, "quiz.choice."+arg, "button", choice, "type", "button", "class", ui.When(marked && i == q.Right && !right, "meant"),
			"data-act", string(action.QuizChoose), "data-arg", arg, "data-testid", "quiz-choice."+arg,
			"aria-label", say.Fill("Answer: {answer}", choice), "aria-pressed", strconv.FormatBool(i == chosen),
			"aria-disabled", ui.When(marked, "true"), "tabindex", ui.When(marked, "-1"))
	}
	if marked {
		// Translators: the answer is correct.
		b.Text(row, key+".verdict", "strong", ui.Either(right, "Right", say.Fill("The library says: {answer}", q.Choices[q.Right])), "class", ui.When(!right, "wrong"), "data-testid", "quiz-verdict")
		b.Text(key, key+".why", "p", q.Why, "class", ui.Either(right, "how", "box"), "data-testid", "quiz-why")
	}
	if marked && !right {
		b.Text(key, key+".source", "button", "See the line that decided", "type", "button", "class", "to-source",
			"data-act", string(action.QuizSource), "data-arg", strconv.Itoa(index), "data-testid", string(action.QuizSource),
			"title", "Open this moment in free play, with the source; your answers are kept")
	}
}

// drawQuizMark draws the number of a question or a round. If marked is set, the player has answered, so it draws a tick
// or a cross instead.
func drawQuizMark(b *ui.Builder, parent, number string, marked, right bool) {
	if marked {
		drawTick(b, parent, parent+".mark", ui.Either(right, "won", "lost"))
	} else {
		b.Text(parent, parent+".number", "span", number, "class", "tick", "aria-hidden", "true")
	}
}

// drawQuizRecap lists the answered rounds, each with the explanation of the first question that the player got wrong.
func drawQuizRecap(b *ui.Builder, parent string, s *game.Mode) {
	list := b.Add(parent, "quiz.recap", "ul", "class", "quiz-recap", "aria-label", "The messages")
	for i, a := range s.Answered() {
		c, n, why := a.Before.Case, strconv.Itoa(i+1), ""
		for j, q := range c.Questions {
			if why == "" && a.Last.Answers[j] != q.Right {
				why = q.Why
			}
		}
		key := b.Add(b.Add(list, "quiz.recap."+n, "li"), "quiz.recap."+n+".button", "button", "type", "button",
			"data-act", string(action.QuizRound), "data-arg", n, "data-testid", "quiz-recap")
		drawQuizMark(b, key, n, true, why == "")
		b.Text(key, key+".verdict", "span", ui.Spaced(ui.Either(why == "", "Right:", "Wrong:")), "class", "aside")
		task, whole := ui.FirstSentence(c.Task)
		words := b.Add(key, key+".words", "span")
		b.Text(words, key+".task", "strong", cmp.Or(task, whole)+" ")
		if why != "" {
			b.Text(words, key+".why", "span", why)
		}
	}
}

func drawQuizScore(b *ui.Builder, parent string, m *app.Model, s *game.Mode) {
	a, quiz := s.Shown(), s.Challenge.Quiz
	solved := a.Verdict() == challenge.Solved
	body := b.Add(parent, "quiz.score", "div", "class", "outcome")
	heading, class := say.Text("Not solved"), "lost"
	if solved {
		heading, class = solvedHeading(s, "Solved")
	}
	title := b.Add(body, "quiz.points", "h3", "class", class, "data-testid", "quiz-score")
	if class != "" {
		drawTick(b, title, "quiz.points.mark", class)
	}
	b.Text(title, "quiz.points.text", "span", say.Fill("{verdict}: {count} of {total} right", heading, a.Right, quiz.Rounds))
	switch {
	case a.Verdict() == challenge.Open:
		b.Text(body, "quiz.needed", "p", say.Count(len(s.Answered()), "It stops after {n} message.", "It stops after {n} messages."))
	case !solved:
		b.Text(body, "quiz.needed", "p", say.Fill("You need {count} right to pass. Choose a message to look at it again.", quiz.Right))
	case s.Result == nil && s.Challenge.Teaches != "":
		lead, rest := ui.FirstSentence(s.Challenge.Teaches)
		drawLead(b, body, "quiz.teaches", "box", "challenge-teaches", lead, rest)
	}
	if s.Result != nil {
		drawCheckedResult(b, body, m, s)
		return
	}
	row := b.Add(body, "quiz.onward", "div", "class", "buttons")
	nextLinks := m.Course.NextLinks(m.Challenges.Source().Name)
	more := say.Text(ui.Either(quiz.Rounds == 8, "Eight more", say.Fill("{rounds} more", quiz.Rounds)))
	if solved && len(nextLinks) > 0 {
		drawMainButton(b, row, m, s, nextLinks[0].ID, nextLinks[0].Arg, nextLinks[0].Label, "challenge-onward")
		b.ActionButton(row, m, action.QuizAgain, more)
	} else {
		drawMainButton(b, row, m, s, action.QuizAgain, "", more, "")
	}
	drawHandIn(b, row, m, s, "")
	if isHandingIn(m, s) {
		drawOwnResult(b, parent, "quiz.result", m)
	}
}

// drawQuizRounds draws the footer, which has an icon for each round. Clicking one that the player has reached shows
// that round.
func drawQuizRounds(b *ui.Builder, s *game.Mode) {
	answered, rounds, at := s.Answered(), s.Challenge.Quiz.Rounds, s.Quiz.Round
	if c, _ := s.Case(); at == 0 && c != nil {
		at = len(answered) + 1
	}
	b.AddGroup("quiz.rounds", nil, func() {
		row := b.Add(ui.RootChallengeBar, "quiz.rounds", "div", "class", "quiz-rounds", "role", "group", "aria-label", "Messages")
		b.Text(row, "quiz.at", "strong", ui.Either(at == 0, say.Count(rounds, "{n} message", "{n} messages"), say.Fill("Message {number} of {total}", at, rounds)), "data-testid", "quiz-round")
		for i := range rounds {
			n, marked := strconv.Itoa(i+1), i < len(answered)
			key, right := "quiz.round."+n, marked && answered[i].Right > answered[i].Before.Right
			if marked || i == len(answered) && s.Result == nil {
				b.Add(row, key, "button", "type", "button", "data-act", string(action.QuizRound), "data-arg", n, "data-testid", "quiz-step",
					"aria-label", say.Fill(ui.Either(marked, ui.Either(right, "Message {number}: right", "Message {number}: wrong"), "Message {number}"), n), "aria-current", ui.When(i+1 == at, "step"))
			} else {
				key = b.Add(row, key+".later", "span")
			}
			drawQuizMark(b, key, n, marked, right)
		}
		b.Text(row, "quiz.about", "p", say.Fill("The real etcd/raft gets the same message and marks your answers. Get {count} right to solve it.", s.Challenge.Quiz.Right))
	})
}
