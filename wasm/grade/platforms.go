package grade

import (
	"cmp"
	"encoding/base64"
	"path"
	"regexp"
	"strings"

	"go.yaml.in/yaml/v3"

	"glassraft/core/say"
	"glassraft/wasm/grade/table"
)

// A learning platform says who uploaded a file: in its path, or in a file next to it. Students choose the rest of the path and can upload
// such files themselves, so the outermost part of a path counts.

var (
	// Sam Roe_17_assignsubmission_file/, or the same in front of the file's name
	moodlePath = regexp.MustCompile(`^(.*?)_?(\d*)_assignsubmission_`)
	// roesam_LATE_34093_20849023_hw.txt, roesam_34093_text.html, or roesam34093_question_12_345_hw.txt from a quiz
	canvasPath     = regexp.MustCompile(`^([\p{Ll}\p{Lo}\pM\d_-]*?)(?:_LATE|_late)?_(\d+)_(?:\d{3,}_.*|(?:text|link)\.html)$`)
	canvasQuizPath = regexp.MustCompile(`^([\p{Ll}\p{Lo}\pM_-]+)(\d+)_question_\d+_\d+_`)
	// HW3_sroe_attempt_2026-10-05-15-14-10_hw.txt; the word "attempt" may be translated
	blackboardPath = regexp.MustCompile(`^.*?_([^_]+)_[\pL ]+_\d{4}(?:-\d\d){5}`)
	// 34093-8812 - Sam Roe - Oct 5, 2026 314 PM
	brightspacePath = regexp.MustCompile(`^(\d+)-\d{3,} - (.+?) ?- .*20\d\d`)
	// A teacher's own results_2026_1005_all.zip or cs_425_2026_all.zip is no upload.
	year       = regexp.MustCompile(`^20[2-9]\d$`)
	yearOrDate = regexp.MustCompile(`^20[2-9]\d([01]\d[0-3]\d)?$`)

	// Name: Sam Roe (sroe)
	receiptLine = regexp.MustCompile(`^[^:：\n]+[:：]\s*(.+?)\s*\(([^()\n]+)\)`)
)

// uploadersAt returns the students who uploaded a file or a folder, and the name of their platform. The path has no other uploader in it.
func (r *reader) uploadersAt(name string) (students []student, platform string) {
	if students, is := r.metadata[name]; is {
		return students, "Gradescope"
	}
	folder, base := path.Split(name)
	// Each pattern ends where the student's part begins, so the one that ends first is the platform's.
	end := len(base) + 1
	try := func(pattern *regexp.Regexp, of string, read func(match []string) student) {
		if match := pattern.FindStringSubmatch(base); match != nil {
			if at := pattern.FindStringSubmatchIndex(base); at[len(at)-1] < end && !read(match).isZero() {
				students, platform, end = []student{read(match)}, of, at[len(at)-1]
			}
		}
	}
	try(canvasPath, "Canvas", studentOfCanvas)
	try(canvasQuizPath, "Canvas", studentOfCanvas)
	try(moodlePath, "Moodle", func(match []string) student { return student{name: match[1], number: match[2]} })
	try(brightspacePath, "Brightspace", func(match []string) student { return student{name: match[2], number: match[1]} })
	try(blackboardPath, "Blackboard", func(match []string) student {
		if receipt, is := r.metadata[folder+match[0]]; is {
			return receipt[0]
		}
		return student{ids: []string{match[1]}}
	})
	return students, platform
}

func studentOfCanvas(match []string) student {
	_, upload, _ := strings.Cut(match[0], "_"+match[2]+"_")
	upload, _, _ = strings.Cut(upload, "_")
	if yearOrDate.MatchString(match[2]) && len(upload) <= len("1005") || year.MatchString(upload) {
		return student{}
	}
	return student{name: match[1], ids: []string{match[2]}, isFromCanvas: true}
}

// attribute gives each entry the student who uploaded it. An upload of a group gets an entry for each member.
func (r *reader) attribute(entries []entry) (attributed []entry) {
	for _, e := range entries {
		var students []student
		var platform string
		outer := cmp.Or(e.mailPath, e.path) // The sender of a mail chooses the names of its attachments.
		for end := 1; end <= len(outer) && students == nil; end++ {
			if end == len(outer) || outer[end] == '/' {
				students, platform = r.uploadersAt(outer[:end])
			}
		}
		if students == nil {
			attributed = append(attributed, e)
			continue
		}
		r.note(table.AboutPlatform, false, say.Fill("The students' names come from {platform}.", platform))
		e.group, e.platform = students, platform
		for _, e.student = range students {
			attributed = append(attributed, e)
		}
	}
	return attributed
}

// withoutPaperwork removes the files that a platform has added and that hold no result. A receipt stays if it is all that a student has handed in.
func withoutPaperwork(entries []entry) (rest []entry) {
	hasUpload, hasBrightspace := map[string]bool{}, false
	for _, e := range entries {
		hasBrightspace = hasBrightspace || e.platform == "Brightspace"
		if !e.isReceipt {
			hasUpload[e.student.id()] = true
		}
	}
	for _, e := range entries {
		isIndex := hasBrightspace && e.platform == "" && path.Base(e.path) == "index.html"
		isPaperwork := isIndex || e.isReceipt && hasUpload[e.student.id()]
		if e.submission != nil || !isPaperwork {
			rest = append(rest, e)
		}
	}
	return rest
}

// readReceipt reports whether a text is Blackboard's receipt for an attempt, and records its student.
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

// readGradescope records the students of each submission next to Gradescope's metadata. It walks the nodes itself, because decoding them into
// maps takes quadratic time.
func (r *reader) readGradescope(name, text string) error {
	var document yaml.Node
	if yaml.Unmarshal([]byte(text), &document) != nil || len(document.Content) == 0 {
		return say.Error("it is not Gradescope's list of submissions, so their students are unknown")
	}
	const groupMax = 50
	folder, _ := path.Split(name)
	submissions := document.Content[0].Content // keys and values in turns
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
