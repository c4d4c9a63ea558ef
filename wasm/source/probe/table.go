package probe

import (
	"encoding/json"
	"strconv"
	"strings"
)

// Table holds the library's source and its sites.
type Table struct {
	Version string // of the library, such as "v3.7.0"
	Licence string // the text of the library's LICENSE
	Files   []*File
	Sites   []*Site // indexed by Site.ID; index 0 is nil
}

// File is a file of the library, unchanged.
type File struct {
	Name string // the path in the module, such as "tracker/progress.go"
	Text string

	Sites []*Site `json:"-"` // outer sites come before those inside them
}

// Kind says what a Site is.
type Kind uint8

const (
	Function  Kind = iota + 1 // a declared function or a literal; Name is "raftLog.maybeCommit", "stepLeader" or "raft.reset.func"
	Statement                 // any statement without a kind of its own
	Return                    // a return statement
	Loop                      // a for statement; recorded for each iteration of a range, or each test of a condition
	Case                      // a case clause; recorded when taken or, in a switch without a tag, when tested
	Condition                 // a condition, split at && and ||; Name is its operator if its operands are recorded
	Operand                   // a side of a comparison, with its Condition's ID plus 1 or 2; Name is set for a constant
	Argument                  // a parameter of a function; Name is its name
	Result                    // a result of a function; Name is its name, if it has one
	Variable                  // the target of an assignment, or the tag of a switch; Name is its source text
)

// IsLine reports whether sites of this kind are statements or cases.
func (k Kind) IsLine() bool { return k >= Statement && k <= Case }

// Site is a place in the library at which something is recorded.
type Site struct {
	Kind Kind
	// From and To are byte offsets in the file's text. A function's range includes its doc comment. The range of a
	// case, or of a statement with a body, ends before the body.
	From, To      int
	Line, EndLine int    // counted from 1; a function's Line is that of its func keyword
	Name          string `json:",omitempty"`
	FileIndex     int    `json:",omitempty"`
	ParentID      int    `json:",omitempty"`

	ID   int   `json:"-"`
	File *File `json:"-"`
	// Parent is the enclosing function for a line, an argument or a result, and the enclosing line for other sites. It
	// is nil for a declared function.
	Parent *Site `json:"-"`
}

// Text returns the site's source.
func (s *Site) Text() string { return s.File.Text[s.From:s.To] }

// Place returns the site's file and line, as in "raft.go:1089".
func (s *Site) Place() string { return s.File.Name + ":" + strconv.Itoa(s.Line) }

// Declaration returns the declared function that contains the site, or the site itself if it is a declared function.
func (s *Site) Declaration() *Site {
	for s.Parent != nil {
		s = s.Parent
	}
	return s
}

// ShortName returns the name of a function without its receiver.
func (s *Site) ShortName() string {
	if s.Parent != nil {
		return "func"
	}
	return s.Name[strings.LastIndex(s.Name, ".")+1:]
}

// Encoded is the Table as JSON. The traced copy sets it.
var Encoded string

var library *Table

// Library returns the table of the traced copy, or nil in a program with the unmodified library.
func Library() *Table {
	if library != nil || Encoded == "" {
		return library
	}
	t := &Table{}
	if err := json.Unmarshal([]byte(Encoded), t); err != nil {
		panic("invariant: the traced copy brings a valid table: " + err.Error())
	}
	for id, s := range t.Sites {
		if s != nil {
			s.ID, s.File, s.Parent = id, t.Files[s.FileIndex], t.Sites[s.ParentID]
			s.File.Sites = append(s.File.Sites, s)
		}
	}
	library = t
	return t
}
