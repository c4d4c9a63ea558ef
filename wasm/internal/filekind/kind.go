package filekind

import (
	"slices"
	"strings"
	"unicode/utf8"

	"glassraft/core/script"
	"glassraft/wasm/app/link"
)

// HeadBytes is how much of a file Of needs. It is large because a link to a result may be far down an email or web
// page.
const HeadBytes = 256 << 10

// Kind is a file's type. The order matters: when several files arrive together, UseOf goes by the greatest Kind.
type Kind uint8

const (
	Unknown     Kind = iota
	PDF              // recognised, but not supported
	SavedRun         // written by script.Save
	Script           // a Glassraft script or an etcd/raft interaction test, without a challenge
	Timestamped      // a text with a time of day, which may be a log
	OldOffice        // an .xls or .doc file, or an encrypted document
	Document         // may have results, but not as plain text: a spreadsheet, an email, or a zip archive without logs
	Zip              // a zip archive whose members are not known yet
	Log              // a log, or a binary file that core/logs can unpack or at least identify
	Challenge        // a script with a challenge, which may be a student's result
	Results          // a text with a link to a result, or an archive with results
)

// signatures are the magic bytes that identify binary files.
var signatures = []struct {
	offset int
	magic  string
	kind   Kind
}{
	{0, "PK\x03\x04", Zip},
	{0, "\xd0\xcf\x11\xe0", OldOffice},
	{0, "%PDF", PDF},
	{0, "\x1f\x8b", Log},             // gzip
	{0, "BZh", Log},                  // bzip2
	{257, "ustar\x00", Log},          // tar
	{257, "ustar  \x00", Log},        // GNU tar
	{0, "\xfd7zXZ\x00", Log},         // xz
	{0, "\x5d\x00\x00\x80\x00", Log}, // lzma
	{0, "\x28\xb5\x2f\xfd", Log},     // zstd
	{0, "\x04\x22\x4d\x18", Log},     // lz4
	{0, "\x1f\x9d", Log},             // compress
	{0, "7z\xbc\xaf\x27\x1c", Log},   // 7-Zip
	{0, "Rar!\x1a\x07", Log},         // RAR
	{0, "LPKSHHRH", Log},             // systemd's journal
	{16, "\xed\xda\x0c\xed", Log},    // etcd's database
	{8, "\x08\x04\x10", Log},         // etcd's write-ahead log
}

// Of returns the kind of a file. head is its content, or at least the first HeadBytes of it.
func Of(name string, head []byte) Kind {
	if script.IsSaved(head) {
		return SavedRun
	}
	text := string(head)
	for _, s := range signatures {
		if len(text) > s.offset && strings.HasPrefix(text[s.offset:], s.magic) {
			return s.kind
		}
	}
	text = Text(head)

	// Identify a script by its first statement alone. Its comments, requests and expected output may contain any text.
	if IsScript(text) || isInteractionTest(text) {
		if hasChallenge(text) {
			return Challenge
		}
		return Script
	}
	uncommented := withoutComments(text)
	isLog := hasLogName(name) || hasLogMarker(uncommented)
	switch {
	case hasResultLink(text, isLog):
		return Results
	case isLog:
		return Log
	case hasMailName(name):
		return Document
	case hasTimeOfDay(uncommented):
		return Timestamped
	}
	return Unknown
}

// IsScript reports whether the first statement of a text is the line that gives a script's version.
func IsScript(text string) bool {
	version, is := strings.CutPrefix(firstStatement(text), "glassraft")
	version = strings.TrimSpace(version)
	return is && version != "" && isDigit(version[0])
}

// ScriptText returns a file's text as a text field would hold it, and reports whether the file is meant as a script. It
// may have mistakes, and may lack the version line if it begins like a lesson.
func ScriptText(content []byte) (text string, isScript bool) {
	text = strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(Text(content))
	verb := strings.ToLower(strings.TrimSuffix(firstWord(firstStatement(text)), ":"))
	beginsLikeLesson := slices.Contains([]string{"glassraft", "challenge", "config", "title", "level", "section", "say", "ask"}, verb)
	isText := utf8.ValidString(text) && !strings.Contains(text, "\x00")
	return text, isText && (IsScript(text) || isInteractionTest(text) || beginsLikeLesson)
}

// isInteractionTest reports whether a text begins like one of etcd/raft's interaction tests, which have no version
// line.
func isInteractionTest(text string) bool {
	verb := firstWord(firstStatement(text))
	return verb == "add-nodes" || verb == "log-level" || verb == "subtest"
}

func hasChallenge(text string) bool {
	for line := range statements(text) {
		if firstWord(line) == "challenge" {
			return true
		}
	}
	return false
}

// linkLengthMin is a lower bound on the length of a complete link to a result.
const linkLengthMin = 50

// hasResultLink reports whether a text contains a link to a result. In a log, an etcd key can look like the start of
// such a link, so a match there must also be at least linkLengthMin long.
func hasResultLink(text string, isLog bool) bool {
	text = link.JoinLines(text)
	for at := link.Index(text, link.ResultWord, 0); at >= 0; at = link.Index(text, link.ResultWord, at+1) {
		if !isLog || len(link.Leading(text[at:])) >= linkLengthMin {
			return true
		}
	}
	return false
}

func hasMailName(name string) bool {
	name = strings.ToLower(name)
	return strings.HasSuffix(name, ".eml") || strings.HasSuffix(name, ".mbox")
}

func hasLogName(name string) bool {
	name = name[strings.LastIndexByte(name, '/')+1:]
	return strings.HasSuffix(name, ".log") || strings.Contains(name, ".log.") || strings.Contains(name, ".log-")
}

// logMarkers are strings that identify etcd's and raft's logs, even when quoted in JSON or CSV, and etcdctl's errors.
var logMarkers = []string{
	`"level":`, `"level\":`, `"level"":`, "etcdserver", "raft.node: ", " is unhealthy: ",
	"became follower at term ", "candidate at term ", "became leader at term ",
}

func hasLogMarker(text string) bool {
	return strings.HasPrefix(text, "panic: ") ||
		slices.ContainsFunc(logMarkers, func(marker string) bool { return strings.Contains(text, marker) })
}

// hasTimeOfDay reports whether a text has a time such as 16:06:15.
func hasTimeOfDay(text string) bool {
	isPair := func(at int) bool { return isDigit(text[at]) && isDigit(text[at+1]) }
	hasDigits := func(at int) bool { return isPair(at) && isPair(at+3) && isPair(at+6) }
	for at := 0; at+len("00:00:00") <= len(text); at++ {
		hasColons := text[at+2] == ':' && text[at+5] == ':'
		if hasColons && hasDigits(at) {
			return true
		}
	}
	return false
}
