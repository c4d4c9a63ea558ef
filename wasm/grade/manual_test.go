package grade_test

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// moreMatchingExamples holds cases that the manual omits, in its table's format: file or sender, typed name, and who is credited.
const moreMatchingExamples = "| `Ann Lee final.txt` | | you confirm: Glassraft suggests Ann Lee |\n" +
	"| `Rob_Hale_hw4.txt` | Ann Lee | you choose |\n" +
	"| `rhale_hw4.txt` | Robert Hale | Robert Hale |\n" +
	"| `rhale_hw4.txt` | | you confirm: Glassraft suggests Robert Hale |\n" +
	"| `chen_hw4.txt` | | you choose |\n" +
	"| `chen.txt` | | you confirm: Glassraft suggests Carl Hen |\n" +
	"| `msoto@uni.example` | Maria Garcia | you choose |\n"

func TestTheManualsExamplesSayWhoGetsAResult(t *testing.T) {
	t.Parallel()
	manual, err := os.ReadFile("../../docs/grading.md")
	require.NoError(t, err)
	const list = "Name,Login\nAnn Lee,0041901\nRobert Hale,rhale\nMaria Garcia,mgarcia\nMaria Garcia Soto,msoto\nCarl Hen,chen\nLi Chen,lchen\n"
	rows := regexp.MustCompile("(?m)^\\| `(.+)` \\|(.*)\\| (.+) \\|$").FindAllStringSubmatch(string(manual)+moreMatchingExamples, -1)
	require.Len(t, rows, 5+7, "five examples in the manual, and seven here")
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
			case 'Q':
				got = "you confirm: Glassraft suggests " + name
			}
		}
		want := row[3]
		if strings.HasPrefix(want, "you choose:") {
			want = "you choose"
		}
		require.Equal(t, want, got, row[0])
	}
}
