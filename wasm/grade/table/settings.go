package table

// Settings are the teacher's answers to what the files leave open. An empty one lets package grade decide.
type Settings struct {
	// NameColumn and IDColumn are a heading or a letter. NameColumn may join two with a +.
	NameColumn, IDColumn string
	Encoding             string // of the files that aren't Unicode
}

// Encodings are those among which package grade guesses, the likeliest first. Settings.Encoding may be any that browsers know.
var Encodings = []string{
	"windows-1252", "windows-1250", "windows-1251", "euc-kr", "gbk", "shift_jis", "big5",
	"windows-1253", "windows-1254", "windows-1255", "windows-1256", "windows-1257", "macintosh",
}

// Note says how a file was read.
type Note struct {
	About Topic
	Asks  bool // it is uncertain, and the teacher should decide
	Text  string
}

// Topic says what a note is about.
type Topic uint8

// These are the topics of notes.
const (
	AboutPlatform Topic = iota
	AboutColumns
	AboutEncoding
	AboutClass
)
