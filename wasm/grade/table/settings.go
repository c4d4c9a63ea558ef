package table

import "glassraft/core/say"

// Settings are the teacher's choices. Package grade guesses a column that is left empty.
type Settings struct {
	// NameColumn and IDColumn select columns in the sheets with results, by header or letter. NameColumn may join two
	// columns, as in "B+C".
	NameColumn, IDColumn string
	Encoding             string // of the files that aren't Unicode

	Assigned []Assigned `json:",omitempty"`
	// AlsoMeanings answers the question of Table.Claims. It lists the releases to accept, such as "1.7". NoOtherMeanings
	// rejects all that it doesn't list.
	AlsoMeanings []string `json:",omitempty"`
	Fills        []Fill   `json:",omitempty"` // one for each of the teacher's challenges, in order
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

// Encoding is an encoding that the teacher can choose.
type Encoding struct {
	Name  string // the value to use in Settings.Encoding
	Label say.Text
}

// Encodings are the common encodings. Settings.Encoding may be any encoding that browsers support.
//
// Translators: the languages for which an old encoding of text is used.
var Encodings = []Encoding{
	{"windows-1252", "Western European"}, {"macintosh", "Western European, Mac"}, {"windows-1250", "Central European"},
	{"windows-1257", "Baltic"}, {"windows-1251", "Cyrillic"}, {"ibm866", "Cyrillic, DOS"}, {"windows-1253", "Greek"},
	{"windows-1254", "Turkish"}, {"windows-1255", "Hebrew"}, {"windows-1256", "Arabic"}, {"gb18030", "Simplified Chinese"},
	{"big5", "Traditional Chinese"}, {"shift_jis", "Japanese"}, {"euc-kr", "Korean"}, {"utf-16le", "Unicode"},
	{"utf-16be", "Unicode"},
}

// EncodingNames returns the names of Encodings.
func EncodingNames() (names []string) {
	for _, e := range Encodings {
		names = append(names, e.Name)
	}
	return names
}

// Note says how a file was read.
type Note struct {
	About Topic
	Asks  bool // the teacher should decide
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
	AboutChallenges
)
