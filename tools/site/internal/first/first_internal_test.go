package first

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTemplatesGiveTheirTextsBack(t *testing.T) {
	texts := []string{"node.1 at 3.5,-20 r=7.", "node.1 at -0.25,4 r=7.", "no numbers", "007-", "008-", "", "1.2.3"}
	templates := newTemplates(texts)
	for i, filling := range templates.Fillings {
		parts := templates.Templates[filling.Template]
		text := parts[0]
		for place, number := range filling.Numbers {
			text += number.String() + parts[place+1]
		}
		require.Equal(t, texts[i], text)
	}
	require.Equal(t, []string{"node.1 at ", ",", " r=7."}, templates.Templates[0], "only the numbers that vary are left out")
}

func TestScreensShowOnlyWhatEveryVisitStartsWith(t *testing.T) {
	starts := Starts()
	for link, wantStep := range map[string]string{
		"lesson.first-election": "lesson.first-election.1",
		"challenge.elect-s1":    "challenge.elect-s1",
		"challenge.be-a-voter":  "", // Its messages are random.
	} {
		screen, err := starts[slices.IndexFunc(starts, func(s Start) bool { return s.Link == link })].Draw()
		require.NoError(t, err)
		require.NotEmpty(t, screen.Title)
		if wantStep == "" {
			require.True(t, screen.Picture == nil, link)
			continue
		}
		require.Equal(t, wantStep, screen.Picture.Link)
		require.Contains(t, screen.Picture.Page, screen.Title)
	}
}

func TestScreensHaveTheTextsOfLaterSteps(t *testing.T) {
	starts := Starts()
	start := starts[slices.IndexFunc(starts, func(s Start) bool { return s.Link == "lesson.two-leaders" })]
	screen, err := start.Draw()
	require.NoError(t, err)
	require.Greater(t, len(screen.Texts), 3)
	for link, text := range screen.Texts {
		start.Link = link
		c, err := start.open(false)
		require.NoError(t, err)
		l := c.model.Lessons.Player().Slide()
		require.Greater(t, l.Step, 1)
		require.Equal(t, l.Question+strings.Join(l.Paragraphs, "\n"), text, link)
	}
}

// A screen is drawn before any time has passed, so no lesson may begin with an animation in place of its text.
func TestEveryLessonBeginsWithItsText(t *testing.T) {
	for _, start := range Starts() {
		c, err := start.open(false)
		require.NoError(t, err)
		require.False(t, c.model.Moving(), start.Link)
	}
}
