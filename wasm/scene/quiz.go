package scene

import (
	"cmp"
	"strconv"

	"glassraft/core"
	"glassraft/core/challenge"
	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	game "glassraft/wasm/challenge"
	"glassraft/wasm/shape"
)

// drawQuiz draws a challenge in which the player is a node, apart from its task: a case and its questions, or the score.
func drawQuiz(b *builder, m *app.Model, s *game.Mode) {
	c, answers := s.Case()
	b.addGroup("quiz.left", nil, func() {
		if left := b.add(RootQuiz, "quiz.left", "div"); c != nil {
			drawQuizPicture(b, left, c, answers != nil)
		} else {
			drawQuizRecap(b, left, s)
		}
	})
	b.addGroup("quiz.right", nil, func() {
		right := b.add(RootChallengePanel, "quiz.right", "div", "class", "quiz-side")
		// The region stays from round to round, so that screen readers announce the marks when they appear in it.
		b.text(right, "quiz.status", "p", describeAnswers(c, answers), "class", "aside", "role", "status", "data-testid", "quiz-status")
		if c != nil {
			drawQuizRound(b, right, m, s, c, answers)
		} else {
			drawQuizScore(b, right, m, s)
		}
	})
	drawQuizRounds(b, s)
}

// quizTask returns the heading of a quiz, and who the player is in it.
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
			text += spaced(say.Fill("Wrong: {question} The library says: {answer}. {reason}", q.Text, q.Choices[q.Right], q.Why))
		}
	}
	return either(text == "" && answers != nil, "All your answers are right.", text)
}

func drawQuizRound(b *builder, parent string, m *app.Model, s *game.Mode, c *challenge.Case, answers []int) {
	for i, q := range c.Questions {
		if answers == nil {
			drawQuizQuestion(b, parent, i, q, s.Quiz.Chosen[i]-1, false)
		} else {
			drawQuizQuestion(b, parent, i, q, answers[i], true)
		}
	}
	row := b.add(parent, "quiz.buttons", "div", "class", "buttons")
	if answers != nil {
		isLast := s.Quiz.Round == len(s.Answered()) && (s.Result != nil || s.Shown().Case == nil)
		drawMainButton(b, row, m, s, action.QuizNext, "", when(isLast, "See the score"), "")
		b.drawActionButton(b.add(row, "quiz.links", "span", "class", "links"), m, action.QuizRun, "")
		return
	}
	drawMainButton(b, row, m, s, action.QuizAsk, "", "", "")
	if !isEnabled(m, action.QuizAsk) {
		button := b.lastElement()
		button.Attrs = append(button.Attrs, shape.Attr{Name: "aria-disabled", Value: "true"})
	}
	if len(s.Challenge.Hints) > 0 {
		b.drawActionButton(row, m, action.ShowHint, when(s.Hints > 0, "Another hint"))
	}
	hints := b.add(parent, "quiz.hints", "div", "class", "outcome", "aria-live", "polite", "data-in-view", focusAt(s, game.FocusHints))
	for i, hint := range s.Challenge.Hints[:s.Hints] {
		b.text(hints, "quiz.hint."+strconv.Itoa(i), "p", hint, "class", "tip", "data-testid", "quiz-hint")
	}
}

// drawQuizQuestion draws a question with its choices, of which chosen is pressed. Once marked, it also has its reason.
func drawQuizQuestion(b *builder, parent string, index int, q challenge.Question, chosen int, marked bool) {
	n, right := strconv.Itoa(index+1), chosen == q.Right
	key := b.add(parent, "quiz.question."+n, "div", "class", "quiz-question", "role", "group", "aria-label", q.Text, "data-testid", "quiz-question")
	drawQuizMark(b, key, n, marked, right)
	b.text(key, key+".text", "h3", q.Text)
	row := b.add(key, key+".choices", "div", "class", "choices")
	for i, choice := range q.Choices {
		arg := strconv.Itoa(index*game.ChoicesPerQuestion + i)
		b.text(row, "quiz.choice."+arg, "button", choice, "type", "button", "class", when(marked && i == q.Right && !right, "meant"),
			"data-act", string(action.QuizChoose), "data-arg", arg, "data-testid", "quiz-choice."+arg,
			"aria-label", say.Fill("Answer: {answer}", choice), "aria-pressed", strconv.FormatBool(i == chosen),
			"aria-disabled", when(marked, "true"), "tabindex", when(marked, "-1"))
	}
	if marked {
		// Translators: the answer is correct.
		b.text(row, key+".verdict", "strong", either(right, "Right", say.Fill("The library says: {answer}", q.Choices[q.Right])), "class", when(!right, "wrong"), "data-testid", "quiz-verdict")
		b.text(key, key+".why", "p", q.Why, "class", either(right, "how", "box"), "data-testid", "quiz-why")
	}
	if marked && !right {
		b.text(key, key+".source", "button", "See the line that decided", "type", "button", "class", "to-source",
			"data-act", string(action.QuizSource), "data-arg", strconv.Itoa(index), "data-testid", string(action.QuizSource),
			"title", "Open this moment in free play, with the source; your answers are kept")
	}
}

// drawQuizMark draws the number of a question or a round, or whether it was right.
func drawQuizMark(b *builder, parent, number string, marked, right bool) {
	if marked {
		drawTick(b, parent, parent+".mark", either(right, "won", "lost"))
	} else {
		b.text(parent, parent+".number", "span", number, "class", "tick", "aria-hidden", "true")
	}
}

// drawQuizRecap draws what each round was about, with the rule of the first question that the player got wrong.
func drawQuizRecap(b *builder, parent string, s *game.Mode) {
	list := b.add(parent, "quiz.recap", "ul", "class", "quiz-recap", "aria-label", "The messages")
	for i, a := range s.Answered() {
		c, n, why := a.Before.Case, strconv.Itoa(i+1), ""
		for j, q := range c.Questions {
			if why == "" && a.Last.Answers[j] != q.Right {
				why = q.Why
			}
		}
		key := b.add(b.add(list, "quiz.recap."+n, "li"), "quiz.recap."+n+".button", "button", "type", "button",
			"data-act", string(action.QuizRound), "data-arg", n, "data-testid", "quiz-recap")
		drawQuizMark(b, key, n, true, why == "")
		b.text(key, key+".verdict", "span", spaced(either(why == "", "Right:", "Wrong:")), "class", "aside")
		task, whole := firstSentence(c.Task)
		words := b.add(key, key+".words", "span")
		b.text(words, key+".task", "strong", cmp.Or(task, whole)+" ")
		if why != "" {
			b.text(words, key+".why", "span", why)
		}
	}
}

func drawQuizScore(b *builder, parent string, m *app.Model, s *game.Mode) {
	a, quiz := s.Shown(), s.Challenge.Quiz
	solved := a.Verdict() == challenge.Solved
	body := b.add(parent, "quiz.score", "div", "class", "outcome")
	heading, class := say.Text("Not solved"), "lost"
	if solved {
		heading, class = solvedHeading(s, "Solved")
	}
	title := b.add(body, "quiz.points", "h3", "class", class, "data-testid", "quiz-score")
	if class != "" {
		drawTick(b, title, "quiz.points.mark", class)
	}
	b.text(title, "quiz.points.text", "span", say.Fill("{verdict}: {count} of {total} right", heading, a.Right, quiz.Rounds))
	switch {
	case a.Verdict() == challenge.Open:
		b.text(body, "quiz.needed", "p", say.Count(len(s.Answered()), "It stops after {n} message.", "It stops after {n} messages."))
	case !solved:
		b.text(body, "quiz.needed", "p", say.Fill("It takes {count}. Choose a message to look at it again.", quiz.Right))
	case s.Result == nil && s.Challenge.Teaches != "":
		lead, rest := firstSentence(s.Challenge.Teaches)
		drawLead(b, body, "quiz.teaches", "box", "challenge-teaches", lead, rest)
	}
	if s.Result != nil {
		drawCheckedResult(b, body, m, s)
		return
	}
	row := b.add(body, "quiz.onward", "div", "class", "buttons")
	nextLinks, more := m.Course.NextLinks(m.Challenges.Source().Name), say.Text(either(quiz.Rounds == 8, "Eight more", say.Fill("{rounds} more", quiz.Rounds)))
	if solved && len(nextLinks) > 0 {
		drawMainButton(b, row, m, s, nextLinks[0].ID, nextLinks[0].Arg, nextLinks[0].Label, "challenge-onward")
		b.drawActionButton(row, m, action.QuizAgain, more)
	} else {
		drawMainButton(b, row, m, s, action.QuizAgain, "", more, "")
	}
	drawHandIn(b, row, m, s, "")
	if isHandingIn(m, s) {
		drawOwnResult(b, parent, "quiz.result", m)
	}
}

// drawQuizRounds draws the footer: a mark for each round. Those that the player has reached lead to their round.
func drawQuizRounds(b *builder, s *game.Mode) {
	answered, rounds, at := s.Answered(), s.Challenge.Quiz.Rounds, s.Quiz.Round
	if c, _ := s.Case(); at == 0 && c != nil {
		at = len(answered) + 1
	}
	b.addGroup("quiz.rounds", nil, func() {
		row := b.add(RootMoveList, "quiz.rounds", "div", "class", "quiz-rounds", "role", "group", "aria-label", "Messages")
		b.text(row, "quiz.at", "strong", either(at == 0, say.Count(rounds, "{n} message", "{n} messages"), say.Fill("Message {number} of {total}", at, rounds)), "data-testid", "quiz-round")
		for i := range rounds {
			n, marked := strconv.Itoa(i+1), i < len(answered)
			key, right := "quiz.round."+n, marked && answered[i].Right > answered[i].Before.Right
			if marked || i == len(answered) && s.Result == nil {
				b.add(row, key, "button", "type", "button", "data-act", string(action.QuizRound), "data-arg", n, "data-testid", "quiz-step",
					"aria-label", say.Fill(either(marked, either(right, "Message {number}: right", "Message {number}: wrong"), "Message {number}"), n), "aria-current", when(i+1 == at, "step"))
			} else {
				key = b.add(row, key+".later", "span")
			}
			drawQuizMark(b, key, n, marked, right)
		}
		b.text(row, "quiz.about", "p", say.Fill("The real etcd/raft gets the same message and marks your answers. Get {count} right to solve it.", s.Challenge.Quiz.Right))
	})
}
