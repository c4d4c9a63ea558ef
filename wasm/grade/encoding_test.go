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
	_, err := grade.Grade(grade.Input{Encoding: "chinese2"})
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
		require.Equal(t, "Name,HW\nKim Zo\xeb,\nSam Roe,5\n", string(book.Filled.Content), encoding)
		require.Contains(t, book.Filled.Warnings[1], "can't be read in the chosen encoding", encoding)

		book, _ = bookWith(t, settings, "Name|Remark|HW\nKim Zo\xeb||\nSam Roe|\xff|\n", solvedBy(t, "a", "Sam Roe")...)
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

func TestFillingKeepsTheBytesOfEveryName(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct{ encoding, bytes, want string }{
		"one of two codes in Big5":      {"big5", "\xb3\xaf\xb4\x40", "陳婷"},
		"one of two codes in Shift JIS": {"shift_jis", "\xfb\xfc\x8b\xb4", "髙橋"},
		"four bytes in GB18030":         {"gb18030", "\xc1\xf5\x95\x32\x82\x36", "刘𠀀"},
		"four bytes in GBK":             {"gbk", "\xc1\xf5\x95\x32\x82\x36", "刘𠀀"},
		"another name for GBK":          {"gb2312", "\xc1\xf5\x95\x32\x82\x36", "刘𠀀"},
		"a user-defined character":      {"shift_jis", "\x8b\xb4\xf0\x80", "橋\ufffd"},
	} {
		class := "Name,ID,HW,Again\r\n" + row.bytes + ",41001,$," + row.bytes + "\r\n" + row.bytes + ",41002,$"
		settings := table.Settings{Fills: []table.Fill{{Column: "HW", Points: "5"}}, Encoding: row.encoding}
		book, _ := bookWith(t, settings, strings.ReplaceAll(class, "$", "-"), solvedBy(t, "41001.txt", "", "41002.txt", "")...)
		require.Equal(t, row.want, book.Students[0].Who, name)
		require.Equal(t, strings.ReplaceAll(class, "$", "5"), string(book.Filled.Content), name)
	}
}

func FuzzFillingKeepsOtherBytes(f *testing.F) {
	encodings := append(table.EncodingNames(), "utf-8", "euc-jp")
	for i := range encodings {
		f.Add(uint8(i), "\xfb\xfc\x81\x30\x81\xeb")
		f.Add(uint8(i), "\x88\x62\x80\xff\xa1")
	}
	uploads := solvedBy(f, "41001.txt", "")
	f.Fuzz(func(t *testing.T, choice uint8, remark string) {
		encoding := encodings[int(choice)%len(encodings)]
		if strings.HasPrefix(encoding, "utf-16") || strings.ContainsAny(remark, "\x00\r\n\t,;|\"<") {
			t.Skip("that changes the table")
		}
		before, after := "ID,Remark,HW,Other\n41001,"+remark+",", ","+remark
		settings := table.Settings{Fills: []table.Fill{{Column: "C:C", Points: "5"}}, Encoding: encoding}
		book, _ := bookWith(t, settings, before+after, uploads...)
		if book.Filled.Problem == "" || strings.Contains(book.Filled.Problem, "encoding") {
			require.Equal(t, before+"5"+after, string(book.Filled.Content))
		}
	})
}
