package grade

import (
	"cmp"
	"encoding/base64"
	"path"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"glassraft/core/say"
	"glassraft/wasm/grade/table"
)

// An LMS identifies the uploader in a file's path, or in a metadata file next to it. Students choose the rest of the
// path and could upload fake metadata, so only the outermost match in a path is trusted.

var (
	// Sam Roe_17_assignsubmission_file/, as a folder or as a prefix of the file name
	moodlePath = regexp.MustCompile(`^(.*?)_?(\d*)_assignsubmission_`)
	// roesam_LATE_34093_20849023_hw.txt, roesam_34093_text.html, or roesam34093_question_12_345_hw.txt from a quiz
	canvasPath     = regexp.MustCompile(`^([\p{Ll}\p{Lm}\p{Lo}\pM\d_-]*?)(?:_LATE|_late)?_(\d+)_(?:\d{3,}_.*|(?:text|link)\.html)$`)
	canvasQuizPath = regexp.MustCompile(`^([\p{Ll}\p{Lm}\p{Lo}\pM_-]+)(\d+)_question_\d+_\d+_`)
	// HW3_sroe_attempt_2026-10-05-15-14-10_hw.txt; the word "attempt" may be translated
	blackboardPath = regexp.MustCompile(`^.*?_([^_]+)_[\pL ]+_\d{4}(?:-\d\d){5}`)
	// 34093-8812 - Sam Roe - Oct 5, 2026 314 PM
	brightspacePath = regexp.MustCompile(`^(\d+)-\d{3,} - (.+?) ?- .*20\d\d`)
	// Sakai's Roe, Sam(sroe)/Submission attachment(s)/, and ILIAS's Submissions/Roe_Sam_sroe_51011/
	uploaderFolder = regexp.MustCompile(`([^/]+\))/Submission attachment\(s\)/|/(?:Abgaben|Submissions)/([^/_]+_[^/_]+_[^/]+)_\d+/`)
	// These keep a teacher's results_2026_1005_all.zip or cs_425_2026_all.zip from being mistaken for a Canvas upload.
	year       = regexp.MustCompile(`^20[2-9]\d$`)
	yearOrDate = regexp.MustCompile(`^20[2-9]\d([01]\d[0-3]\d)?$`)

	// The first line of a Blackboard receipt, such as "Name: Sam Roe (sroe)"
	receiptLine = regexp.MustCompile(`^[^:：\n]+[:：]\s*(.+?)\s*\(([^()\n]+)\)`)
)

// uploaderSpan is the byte range of a path in which an LMS names the uploader.
type uploaderSpan struct {
	start, end int
	isRecorded bool // the uploaders come from a receipt or a metadata file
}

// uploadersAt returns the uploaders that the last element of a path identifies, and the name of their LMS. It assumes
// that no enclosing folder identifies an uploader.
func (r *reader) uploadersAt(name string) (students []student, lms string, where uploaderSpan) {
	folder, base := path.Split(name)
	if students, is := r.metadata[name]; is {
		return students, "Gradescope", uploaderSpan{len(folder), len(name), true}
	}
	if !strings.Contains(base, "_") && !strings.Contains(base, " - ") { // No pattern can match, and trying them is slow.
		return nil, "", where
	}
	// The student's own file name follows the LMS's prefix and could imitate one, so the match that ends first wins.
	try := func(pattern *regexp.Regexp, of string, read func(match []string) student) {
		match := pattern.FindStringSubmatch(base)
		if match == nil {
			return
		}
		at := pattern.FindStringSubmatchIndex(base)
		end := len(folder) + at[len(at)-1]
		receipt, isRecorded := r.metadata[folder+match[0]]
		if !isRecorded {
			receipt = []student{read(match)}
		}
		if (students == nil || end < where.end) && !receipt[0].isZero() {
			students, lms, where = receipt, of, uploaderSpan{len(folder), end, isRecorded}
		}
	}
	try(canvasPath, "Canvas", studentOfCanvas)
	try(canvasQuizPath, "Canvas", studentOfCanvas)
	try(moodlePath, "Moodle", func(match []string) student { return student{name: match[1], number: match[2]} })
	try(brightspacePath, "Brightspace", func(match []string) student { return student{name: match[2], number: match[1]} })
	try(blackboardPath, "Blackboard", func(match []string) student { return student{ids: []string{match[1]}} })
	return students, lms, where
}

func studentOfCanvas(match []string) student {
	_, upload, _ := strings.Cut(match[0], "_"+match[2]+"_")
	upload, _, _ = strings.Cut(upload, "_")
	if yearOrDate.MatchString(match[2]) && len(upload) <= len("1005") || year.MatchString(upload) {
		return student{}
	}
	return student{name: match[1], ids: []string{match[2]}, isFromCanvas: true}
}

// attribute sets the uploader of each submission. A group's upload is copied, once for each member.
func (r *reader) attribute(submissions []submission) (attributed []submission) {
	teachers := r.teachersPath(submissions)
	for _, sub := range submissions {
		sub.sender = sub.student
		sub.group, sub.lms, sub.uploaderSpan = r.uploadersBelow(teachers, sub)
		if sub.group == nil {
			attributed = append(attributed, sub)
			continue
		}
		r.note(table.AboutPlatform, false, say.Fill("The students' names come from {platform}.", sub.lms))
		for _, sub.student = range sub.group {
			attributed = append(attributed, sub)
		}
	}
	return attributed
}

// uploadersBelow calls uploadersAt for each element of a submission's path, outermost first, until it finds uploaders.
// If the path begins with skipped, which is empty or ends in a slash, the search starts after that prefix.
func (r *reader) uploadersBelow(skipped string, sub submission) (students []student, lms string, where uploaderSpan) {
	outer := cmp.Or(sub.mailPath, sub.path) + "/" // Ignore attachment names, which the sender chooses.
	if !strings.HasPrefix(outer, skipped) {
		skipped = ""
	}
	for end := max(len(skipped), 1); end < len(outer) && students == nil; end++ {
		if outer[end] == '/' {
			students, lms, where = r.uploadersAt(outer[:end])
		}
	}
	return students, lms, where
}

// teachersPath returns the leading path elements that all results share, ending in a slash. The teacher presumably
// named them. If all results have one author, the shared path could be that student's upload, so it returns "".
func (r *reader) teachersPath(submissions []submission) string {
	results := slices.DeleteFunc(slices.Clone(submissions), func(sub submission) bool { return !sub.isResult() })
	if len(results) == 0 {
		return ""
	}
	shared := results[0].path + "/"
	for _, sub := range results {
		for !strings.HasPrefix(sub.path+"/", shared) {
			shared, _ = path.Split(shared[:len(shared)-1])
		}
	}
	firstAuthor := ""
	for _, sub := range results {
		author := cmp.Or(sub.student.String(), sub.typedName())
		if students, _, _ := r.uploadersBelow(shared, sub); students != nil {
			author = students[0].String() + students[0].id()
		}
		firstAuthor = cmp.Or(firstAuthor, author)
		if author != "" && author != firstAuthor {
			return shared
		}
	}
	return ""
}

// withoutLMSFiles removes the files that an LMS has added and that contain no result. It keeps a receipt if the student
// has handed in nothing else.
func withoutLMSFiles(submissions []submission) (rest []submission) {
	hasUpload, hasBrightspace := map[string]bool{}, false
	for _, sub := range submissions {
		hasBrightspace = hasBrightspace || sub.lms == "Brightspace"
		if !sub.isReceipt {
			hasUpload[sub.student.id()] = true
		}
	}
	for _, sub := range submissions {
		isIndex := hasBrightspace && sub.lms == "" && path.Base(sub.path) == "index.html"
		isPaperwork := isIndex || sub.isReceipt && hasUpload[sub.student.id()]
		if sub.parsed != nil || !isPaperwork {
			rest = append(rest, sub)
		}
	}
	return rest
}

// readReceipt reports whether a text is a receipt, the file in which Blackboard describes an upload. If so, it records
// the uploader.
func (r *reader) readReceipt(name, text string) bool {
	folder, base := path.Split(name)
	attempt := blackboardPath.FindString(base)
	if attempt == "" || base != attempt+".txt" {
		return false
	}
	if line := receiptLine.FindStringSubmatch(text); line != nil && strings.Contains(attempt, "_"+line[2]+"_") {
		s := student{name: line[1], ids: []string{line[2]}}
		if looksLikeAddress(line[2]) {
			s.mail = line[2]
		}
		r.metadata[folder+attempt] = []student{s}
	}
	return true
}

const gradescopeMetadata = "submission_metadata.yml"

// readGradescope records the uploaders that Gradescope's metadata file lists for each submission. It walks the YAML
// nodes itself, because decoding them into maps takes quadratic time.
func (r *reader) readGradescope(name, text string) error {
	var document yaml.Node
	if yaml.Unmarshal([]byte(text), &document) != nil || len(document.Content) == 0 {
		return say.Error("it is not Gradescope's list of submissions, so their students are unknown")
	}
	const groupMax = 50
	folder, _ := path.Split(name)
	submissions := document.Content[0].Content // alternating keys and values
	for i := 0; i+1 < len(submissions); i += 2 {
		var students []student
		submitters := fieldOf(submissions[i+1], ":submitters").Content
		for _, each := range submitters[:min(len(submitters), groupMax)] {
			s := student{name: textOf(fieldOf(each, ":name")), mail: textOf(fieldOf(each, ":email"))}
			if id := textOf(fieldOf(each, ":sid")); id != "" {
				s.ids = []string{id}
			}
			students = append(students, s)
		}
		if students != nil {
			r.metadata[folder+submissions[i].Value] = students
		}
	}
	return nil
}

// fieldOf returns the value of a key in a mapping, or an empty node.
func fieldOf(mapping *yaml.Node, key string) *yaml.Node {
	for i := 0; i+1 < len(mapping.Content); i += 2 {
		if mapping.Content[i].Value == key {
			return mapping.Content[i+1]
		}
	}
	return &yaml.Node{}
}

// textOf returns a scalar as it was written. Ruby encodes some names in Base64.
func textOf(node *yaml.Node) string {
	if decoded, err := base64.StdEncoding.DecodeString(node.Value); err == nil && node.Tag == "!binary" {
		return strings.ToValidUTF8(string(decoded), "\ufffd")
	}
	if node.Tag == "!!null" {
		return ""
	}
	return node.Value
}
