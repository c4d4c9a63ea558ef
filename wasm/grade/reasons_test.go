package grade_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAQuestionSaysOnceWhatTheMatchRestsOn(t *testing.T) {
	t.Parallel()
	const class = "Name,Login,ID,HW\nAnn Lee,alee,0041901,\nLi Chen,lchen,0041902,\nSam Roe,sroe,0041903,\n"
	withIDs := solvedBy(t, "0041902.txt", "", "0041903.txt", "")
	for name, row := range map[string]struct {
		uploads []string
		want    string
	}{
		"a longer login":         {solvedBy(t, "hw_alee.b.txt", ""), "a part of “"},
		"a similar name":         {append(solvedBy(t, "AnnLee.txt", ""), withIDs...), "the similar name “AnnLee”"},
		"a similar typed name":   {append(solvedBy(t, "1.txt", "AnnLee"), withIDs...), "the similar name “AnnLee”"},
		"an unlisted id":         {append(solvedBy(t, "Ann Lee 0049999.txt", "Ann Lee"), withIDs...), "doesn't have 0049999"},
		"a name in two results":  {append(solvedBy(t, "1.txt", "Ann Lee", "2.txt", "Ann Lee"), withIDs...), "2 uploads seem to be this student's"},
		"a name within a phrase": {append(solvedBy(t, "notes of Ann Lee Park.txt", ""), withIDs...), "a part of “"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			book, _ := bookWith(t, intoHW, class, row.uploads...)
			require.NotEmpty(t, book.Questions())
			question := book.Question(&book.Questions()[0])
			require.Contains(t, question, row.want)
			require.Equal(t, 1, strings.Count(question, " only "), question)
		})
	}
}
