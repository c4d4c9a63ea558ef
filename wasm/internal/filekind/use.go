package filekind

import "strings"

// File is a file whose kind is known.
type File struct {
	Name string // its path, if it came in a folder
	Kind Kind
}

// Origin is how files came to the page.
type Origin uint8

const (
	Dropped           Origin = iota // dropped, or chosen in a file picker that asks for no particular kind
	Pasted                          // one text from the clipboard
	PickedAsChallenge               // chosen by a teacher as the challenges to grade against
	PickedAsClass                   // chosen by a teacher as the class roster
)

// Use is what the page does with files.
type Use uint8

const (
	Open         Use = iota // open the single file as a run or a script; if it is neither, the error says so
	ReadLogs                // explain them as the logs of a cluster
	Grade                   // grade them as students' results
	GradeAgainst            // take them as the teacher's challenges
	GradeClass              // take the first file as the class roster
	Unpack                  // identify the contents of the zip archives, and call UseOf again
)

// UseOf returns what to do with files that arrive together. isGrading says that the table of results is open.
func UseOf(files []File, origin Origin, isGrading bool) Use {
	kind := Unknown
	for _, f := range files {
		kind = max(kind, f.Kind)
	}
	isAlone := len(files) == 1 && !strings.Contains(files[0].Name, "/")
	switch {
	case origin == PickedAsClass:
		return GradeClass
	case origin == PickedAsChallenge, origin == Pasted && isGrading && kind != Results:
		return GradeAgainst
	case isGrading, kind == Results, kind == Challenge && !isAlone:
		return Grade
	case kind == Zip:
		return Unpack
	case kind == Document, kind == OldOffice:
		return Grade
	case kind == Log, kind == Timestamped, len(files) > 1:
		return ReadLogs
	}
	return Open
}
