package lessons_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/web"
)

// Each wrong answer has an explanation of its own. Its terms, indexes and values are ones that the lesson speaks of elsewhere.
func TestEveryWrongAnswerIsExplained(t *testing.T) {
	t.Parallel()
	number := regexp.MustCompile(`\b\d+\b`)
	for _, l := range web.Lessons() {
		file, err := script.Parse(l.Text)
		require.NoError(t, err)
		var wrong []script.Choice
		var rest strings.Builder // the lesson without its explanations
		for _, c := range file.Commands {
			ask, is := c.Action.(script.Ask)
			if !is {
				rest.WriteString(c.Action.String() + " ")
			}
			rest.WriteString(ask.Question + " ")
			for _, choice := range ask.Choices {
				rest.WriteString(choice.Text + " " + choice.So.String() + " ")
				if !choice.Right {
					wrong = append(wrong, choice)
				}
			}
		}
		said := strings.Join(strings.Fields(rest.String()), " ")
		numbers, seen := number.FindAllString(said, -1), map[string]bool{}
		for _, c := range wrong {
			require.Regexp(t, `[.”]$`, c.Why, "%s: %q needs a line with why, in whole sentences", l.Name, c.Text)
			require.False(t, seen[c.Why] || strings.Contains(said, c.Why), "%s says this twice: %s", l.Name, c.Why)
			require.Subset(t, numbers, number.FindAllString(c.Why, -1), "%s: %s", l.Name, c.Why)
			seen[c.Why] = true
		}
	}
}
