package filekind

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestUses(t *testing.T) {
	t.Parallel()
	files := func(kinds ...Kind) (list []File) {
		for _, kind := range kinds {
			list = append(list, File{"a", kind})
		}
		return list
	}
	for name, row := range map[string]struct {
		files              []File
		origin             Origin
		want, whileGrading Use
	}{
		"a saved run":                 {files(SavedRun), Dropped, Open, Grade},
		"anything":                    {files(Unknown), Dropped, Open, Grade},
		"a challenge":                 {files(Challenge), Dropped, Open, Grade},
		"a challenge in a folder":     {[]File{{"class/a", Challenge}}, Dropped, Grade, Grade},
		"two challenges":              {files(Challenge, Challenge), Dropped, Grade, Grade},
		"results and a log":           {files(Log, Results), Dropped, Grade, Grade},
		"a text with times":           {files(Timestamped), Dropped, ReadLogs, Grade},
		"several of anything":         {files(Unknown, Unknown), Dropped, ReadLogs, Grade},
		"logs and a script":           {files(Script, Log), Dropped, ReadLogs, Grade},
		"logs and an archive":         {files(Zip, Log), Dropped, ReadLogs, Grade},
		"an archive":                  {files(Zip, Timestamped), Dropped, Unpack, Grade},
		"a spreadsheet and a note":    {files(Document, Timestamped), Dropped, Grade, Grade},
		"an old spreadsheet":          {files(OldOffice), Dropped, Grade, Grade},
		"a pasted challenge":          {files(Challenge), Pasted, Open, GradeAgainst},
		"a pasted link to a result":   {files(Results), Pasted, Grade, Grade},
		"the teacher's file of links": {files(Unknown), PickedAsChallenge, GradeAgainst, GradeAgainst},
	} {
		require.Equal(t, row.want, UseOf(row.files, row.origin, false), name)
		require.Equal(t, row.whileGrading, UseOf(row.files, row.origin, true), name)
	}
}
