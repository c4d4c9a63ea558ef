package editor

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// This file finds the other versions of a text, which the user may have written in another tab.

// newLineage returns a Draft.Lineage that no other text has.
func (m *Model) newLineage(text string) string {
	return idOf(fmt.Sprint(m.window.TabID, m.window.Now(), text))
}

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
	m.draft, m.parent, m.Text, m.editedFrom, m.isFromOtherTab = d, d, d.Text, "", true
	m.record(before, false)
}

// lineageOf returns the lineage of a lesson or a challenge, or "" if it has none. recorded is what RecordPlayed has
// returned for its run, or "".
func (m *Model) lineageOf(text, recorded string) string {
	id := idOf(text)
	for _, d := range m.Drafts() {
		switch {
		case d.ID == id:
			return d.Lineage
		case d.Lineage == id: // The text was a draft of release 1.7, or came from a file.
			recorded = cmp.Or(recorded, id)
		}
	}
	if recorded == "" && text == m.played.Text {
		return m.played.Lineage
	}
	return recorded
}

// RecordPlayed records the lesson or challenge on the screen, so that an edit of it becomes a version of it. It returns
// the lineage to save with the run. recorded is the one that the run already has, or "".
func (m *Model) RecordPlayed(text, recorded string) (lineage string) {
	if text != m.played.Text || recorded != m.played.Lineage {
		m.played = Draft{ID: idOf(text), Text: text, Lineage: cmp.Or(m.lineageOf(text, recorded), m.newLineage(text))}
	}
	return m.played.Lineage
}

// Version is a draft with changes that a lesson or a challenge lacks.
type Version struct {
	Draft

	// IsConflict means that each has changes that the other lacks. Otherwise the draft is a later version.
	IsConflict bool
}

// OtherVersion returns the newest other version of a text, or the zero value. recorded is as for RecordPlayed.
func (m *Model) OtherVersion(text, recorded string) (other Version) {
	id, lineage, drafts := idOf(text), m.lineageOf(text, recorded), m.Drafts()
	isDraft := slices.ContainsFunc(drafts, func(d Draft) bool { return d.ID == id })
	for _, d := range slices.Backward(drafts) {
		switch {
		case d.ID == id:
		case d.Lineage == lineage: // A revision would have replaced the text.
			other = Version{d, isDraft}
		case d.From == id, d.From != "" && d.From == other.ID:
			other.Draft = d
		}
	}
	return other
}

// HasHiddenRevision reports whether the hidden draft has replaced a text. recorded is as for RecordPlayed.
func (m *Model) HasHiddenRevision(text, recorded string) bool {
	_, err := m.findDraft(idOf(text))
	return err != nil && m.HasHiddenDraft() && m.draft.Lineage == m.lineageOf(text, recorded)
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
