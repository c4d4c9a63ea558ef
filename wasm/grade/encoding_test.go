package grade_test

import (
	"encoding/binary"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding/htmlindex"

	"glassraft/wasm/grade"
	"glassraft/wasm/grade/table"
)

func encoded(t testing.TB, encoding, text string) string {
	e, err := htmlindex.Get(encoding)
	require.NoError(t, err)
	text, err = e.NewEncoder().String(text)
	require.NoError(t, err)
	return text
}

// In Shift JIS, the second byte of ポ is that of the separator |.
var namesByEncoding = map[string]string{
	"gbk": "王小明", "big5": "陳怡君", "shift_jis": "山田 ポール", "euc-kr": "김민준", "windows-1250": "Łucja Wiśniewska", "windows-1251": "Иван Петров",
	"windows-1252": "Søren Muñoz", "windows-1253": "Νίκος Παππάς", "windows-1254": "Ayşe Doğan", "utf-16le": "Kim Lee", "utf-16be": "Zoë Ng",
}

func TestAClassListWaitsForItsEncodingAndKeepsIt(t *testing.T) {
	t.Parallel()
	for encoding, name := range namesByEncoding {
		class := func(grade string) string {
			return encoded(t, encoding, "Name|HW\r\n"+name+"|"+grade+"\r\nSam Roe|\r\n")
		}
		settings := table.Settings{Fills: []table.Fill{{Column: "HW", Points: "5"}}}
		book, notes := bookWith(t, settings, class(""), solvedBy(t, "a", name)...)
		require.Nil(t, book, encoding)
		const question = "The class list class.csv is neither UTF-8 nor marked as UTF-16. Save it as CSV UTF-8, or choose its encoding."
		require.Equal(t, []table.Note{{About: table.AboutEncoding, Asks: true, Text: question}}, notes, encoding)

		settings.Encoding = encoding
		book, _ = bookWith(t, settings, class(""), solvedBy(t, "a", name)...)
		require.Equal(t, class("5"), string(book.Filled.Content), encoding)
	}
	_, err := grade.Grade(grade.Input{Settings: table.Settings{Encoding: "chinese2"}})
	require.ErrorContains(t, err, "chinese2 is not a known encoding")
}

func TestUnicodeIsReadWhateverEncodingIsChosen(t *testing.T) {
	t.Parallel()
	list := "Name\tHW\r\n" + strings.Repeat("Ann Other\t\r\n", 100) + "Søren 王\t$\r\n"
	for name, write := range map[string]func(string) string{
		"UTF-8":            func(text string) string { return text },
		"two marks":        func(text string) string { return "\ufeff\ufeff" + text },
		"UTF-16":           func(text string) string { return inUTF16("\ufeff"+text, binary.BigEndian) },
		"truncated UTF-16": func(text string) string { return inUTF16("\ufeff"+text, binary.LittleEndian) + "A" },
	} {
		for _, encoding := range []string{"", "gbk"} {
			settings := table.Settings{Fills: []table.Fill{{Column: "HW", Points: "5"}}, Encoding: encoding}
			book, _ := bookWith(t, settings, write(strings.Replace(list, "$", "", 1)), solvedBy(t, "a", "Søren 王")...)
			require.Equal(t, write(strings.Replace(list, "$", "5", 1)), string(book.Filled.Content), name)
			require.Len(t, book.Students, 101, name)
		}
	}
}

func TestAWrongEncodingDamagesNoClassList(t *testing.T) {
	t.Parallel()
	for _, encoding := range []string{"utf-8", "gbk"} {
		settings := table.Settings{Fills: []table.Fill{{Column: "HW", Points: "5"}}, Encoding: encoding}
		book, _ := bookWith(t, settings, "Name,HW\nKim Zo\xeb,\nSam Roe,\n", solvedBy(t, "a", "Sam Roe")...)
		require.Contains(t, book.Filled.Problem, "choose another encoding", encoding)
		require.Empty(t, book.Filled.Content)
	}
}

func TestSubmissionsInAnOldEncodingAskForIt(t *testing.T) {
	t.Parallel()
	const name = "Иван Петров"
	result := resultOf(homework(t), "", best)
	for file, content := range map[string]string{
		"a.csv": encoded(t, "windows-1251", "Name,Link\n"+name+","+linkTo(t, result)),
		"a.txt": encoded(t, "windows-1251", resultOf(homework(t), name, best)),
		"a.zip": zipOf(t, encoded(t, "windows-1251", name+"_17_assignsubmission_file/hw.txt"), result),
	} {
		question := "Some names in " + file + " can't be read, because they aren't in UTF-8. Choose their encoding."
		require.Equal(t, table.Note{About: table.AboutEncoding, Asks: true, Text: question}, graded(t, file, content).Notes[0])
		got := gradedWith(t, table.Settings{Encoding: "windows-1251"}, file, content)
		require.Equal(t, []string{name + "|yes"}, lines(got, "who", "solved"))
		require.Equal(t, table.Note{About: table.AboutEncoding, Text: file + " was read as windows-1251."}, got.Notes[0])
	}
	require.Contains(t, graded(t, "a.txt", inUTF16(result, binary.LittleEndian)).Rows[0].Note, "UTF-16 without a byte order mark, save it as UTF-8")
}

func TestTheTeachersOtherFilesAreNotGuessedEither(t *testing.T) {
	t.Parallel()
	_, err := grade.Grade(grade.Input{Challenges: files("h", homework(t, "quiet", "qui\xe8t"))})
	require.ErrorContains(t, err, "save it as UTF-8")

	choices := grade.Text("a.csv", "source,student\na.txt,Zo\xeb\n")
	_, err = grade.ReadAssigned(choices, "")
	require.ErrorContains(t, err, "choose its encoding")
	assigned, err := grade.ReadAssigned(choices, "windows-1252")
	require.NoError(t, err)
	require.Equal(t, []string{"Zoë"}, assigned[0].Students)
}

func FuzzEncoding(f *testing.F) {
	for encoding, name := range namesByEncoding {
		f.Add(encoded(f, encoding, name))
	}
	address := linkTo(f, resultOf(homework(f), "", best))
	f.Fuzz(func(t *testing.T, name string) { requireSoundTable(t, "a.csv", "name,link\n"+name+","+address) })
}
