package table

// Settings are the teacher's choices. Package grade guesses a column or an encoding that is left empty.
type Settings struct {
	// NameColumn and IDColumn select columns in the sheets with results, by header or letter. NameColumn may join two
	// columns, as in "B+C".
	NameColumn, IDColumn string
	Encoding             string // of the files that aren't Unicode

	Assigned []Assigned `json:",omitempty"`
	Fills    []Fill     `json:",omitempty"` // one for each of the teacher's challenges, in order
}

// Assigned is a manual match. It credits a submission to students, overriding the automatic match.
type Assigned struct {
	Source   string   // an Upload.Key; its leading folders may be added or omitted
	Students []string // an ID, email address or name for each student; empty to credit nobody
}

// Fill puts the scores of a challenge into a column of the class list.
type Fill struct {
	Column string // a header, a letter or a unique part of a header; "" skips the challenge
	Points string // what a solution is worth; "" uses the points stated in the class list
}

// Encodings are the candidates when package grade guesses an encoding, the likeliest first. Settings.Encoding may be
// any encoding that browsers support.
var Encodings = []string{
	"windows-1252", "windows-1250", "windows-1251", "euc-kr", "gbk", "shift_jis", "big5",
	"windows-1253", "windows-1254", "windows-1255", "windows-1256", "windows-1257", "macintosh", "ibm866",
}

// Note says how a file was read.
type Note struct {
	About Topic
	Asks  bool // the guess is uncertain, so the teacher should decide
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
	AboutAssigned
)
