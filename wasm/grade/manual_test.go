package grade_test

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTheManualsExamplesSayWhoGetsAResult(t *testing.T) {
	t.Parallel()
	manual, err := os.ReadFile("../../docs/grading.md")
	require.NoError(t, err)
	const list = "Name,Login\nAnn Lee,0041901\nRobert Hale,rhale\nMaria Garcia,mgarcia\nMaria Garcia Soto,msoto\nCarl Hen,chen\nLi Chen,lchen\n"
	rows := regexp.MustCompile("(?m)^\\| `(.+)` \\|(.*)\\| (.+) \\|$").FindAllStringSubmatch(string(manual), -1)
	require.Len(t, rows, 12)
	for _, row := range rows {
		source, result := row[1], resultOf(homework(t), strings.TrimSpace(row[2]), best)
		if strings.Contains(source, "@") {
			source, result = "hw4.eml", "From: "+source+"\nContent-Disposition: attachment; filename=hw4.txt\n\n"+result
		}
		got := "you choose"
		for i, mark := range marks(bookOf(t, list, source, result)) {
			name, _, _ := strings.Cut(strings.Split(list, "\n")[i+1], ",")
			switch mark {
			case 'y':
				got = name
			case 'Y':
				got = name + ", with a note"
			}
		}
		want, _, _ := strings.Cut(row[3], ":")
		require.Equal(t, want, got, row[0])
	}
}
