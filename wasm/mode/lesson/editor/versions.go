package editor

import (
	"fmt"
	"strings"
)

// This file finds the later versions of a text, which the user may have written in another tab.

// newLineage returns a Draft.Lineage that no other text has.
func (m *Model) newLineage() string { return idOf(fmt.Sprint(m.window.TabID, m.window.Now(), m.Text)) }

// revisionOf returns the revision that has replaced a draft in the storage, or false if none has.
func (m *Model) revisionOf(earlier Draft) (Draft, bool) {
	if _, isStored := m.stored(earlier.ID); isStored || earlier.Lineage == "" {
		return Draft{}, false
	}
	for _, d := range m.Drafts() {
		if d.Lineage == earlier.Lineage && d.Edited > earlier.Edited {
			return d, true
		}
	}
	return Draft{}, false
}

// ReadDraft brings the editor's text up to date, if another tab has revised it. Undo takes that back, like any edit.
func (m *Model) ReadDraft() {
	d, isRevised := m.revisionOf(m.draft)
	if !isRevised || m.draft.Text != m.Text {
		return
	}
	before := m.Text
	if m.Open {
		m.CaretTarget = utf16Len(before[:m.caret])
		m.Type(d.Text, m.CaretTarget)
		m.Pause()
	}
	m.draft, m.Text, m.editedFrom, m.isFromOtherTab = d, d.Text, "", true
	m.record(before, false)
}

// LaterVersion returns the newest draft that seems to be a later version of a text, or the zero value. That is a draft
// with the same title or, if the text is no longer a draft itself, with most of its lines.
func (m *Model) LaterVersion(text string) Draft {
	own, err := m.findDraft(idOf(text))
	isDraft, title := err == nil, TitleOf(text)
	for _, d := range m.Drafts() {
		isSimilar := title != "" && TitleOf(d.Text) == title || !isDraft && hasMostLines(d.Text, text)
		if isSimilar && d.Edited > own.Edited {
			return d
		}
	}
	return Draft{}
}

// hasMostLines reports whether a text has more than half of the non-blank lines of another.
func hasMostLines(text, other string) bool {
	return 2*len(LinesNotIn(other, text)) < len(LinesNotIn(other, ""))
}

// LinesNotIn returns the non-blank lines of a text that another text lacks, without their indentation.
func LinesNotIn(text, other string) (lines []string) {
	isInOther := map[string]bool{"": true}
	for line := range strings.Lines(other) {
		isInOther[strings.TrimSpace(line)] = true
	}
	for line := range strings.Lines(text) {
		if line = strings.TrimSpace(line); !isInOther[line] {
			lines = append(lines, line)
		}
	}
	return lines
}
