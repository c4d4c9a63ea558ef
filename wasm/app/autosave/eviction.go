package autosave

import (
	"math"
	"slices"

	"glassraft/core/say"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/notice"
	"glassraft/wasm/mode/course"
)

// kind classifies a saved run by its value to the user. When the storage is full, the lowest kind is deleted first.
type kind uint8

const (
	untouchedRun     kind = iota // saved only so that a reload finds it
	readLesson                   // a lesson of the course that the user has only read
	supersededLesson             // an own lesson for which there is a newer run with the same title
	experiment                   // a course lesson to which the user has added events, or a course challenge with moves
	ownRun                       // free play
	ownLesson                    // a lesson or challenge that is not in the course
	kindCount
)

// The limits on the number of saved runs of each kind.
const (
	runsMax        = 8  // own runs; also applies to superseded lessons and to untouched runs
	lessonsMax     = 24 // own lessons
	experimentsMax = 24
)

// isWork reports whether the user would miss a run of this kind.
func (k kind) isWork() bool { return k > readLesson }

// kind classifies the run. It never returns supersededLesson, which only othersByKind can detect.
func (r Summary) kind() kind {
	switch {
	case r.HasOwnLesson():
		return ownLesson
	case r.Untouched:
		return untouchedRun
	case r.Attempt != nil, r.ownEvents:
		return experiment
	case r.Lesson != "":
		return readLesson
	}
	return ownRun
}

// makeRoom deletes the runs that are over a limit. If the current run didn't fit into the storage, it deletes at least one run and
// retries the write, unless deleting every eligible run would not be enough.
func (m *Model) makeRoom() {
	doomed := m.runsOverLimits()
	for _, r := range doomed {
		m.remove(r.ID)
	}
	if !m.needsRoom {
		return
	}
	if len(doomed) == 0 && !m.evictOne() {
		m.giveUp(ProblemFull)
		return
	}
	m.needsRoom, m.saved = false, State{}
	m.Save()
}

// runsOverLimits returns the saved runs to delete so that the current run fits within the limits. Work is deleted only
// if the current run is work too.
func (m *Model) runsOverLimits() (doomed []Summary) {
	current, others := m.Current(), m.othersByKind()
	switch current.kind() {
	case untouchedRun:
		return oldestOverLimit(others[untouchedRun], runsMax)
	case readLesson:
		lesson := course.ParseLink(current.Lesson).Name
		isOtherLesson := func(r Summary) bool { return course.ParseLink(r.Lesson).Name != lesson }
		return oldestOverLimit(slices.DeleteFunc(others[readLesson], isOtherLesson), 0)
	}
	limits := [kindCount]int{readLesson: math.MaxInt, supersededLesson: runsMax, experiment: experimentsMax, ownRun: runsMax, ownLesson: lessonsMax}
	if current.kind() != ownLesson { // An own lesson may supersede a saved one, so no slot is freed for it.
		limits[current.kind()]--
	}
	limits[untouchedRun] = limits[ownRun] - len(others[ownRun]) // Untouched runs get the slots that own runs leave.
	for k, runs := range others {
		doomed = append(doomed, oldestOverLimit(runs, limits[k])...)
	}
	return doomed
}

// evictOne deletes the least valuable run, and warns the user if that run was work. It deletes nothing and returns
// false if the current run wouldn't fit even after all eligible runs were deleted.
func (m *Model) evictOne() bool {
	var candidates []Summary
	for k, runs := range m.othersByKind() {
		if m.Current().kind().isWork() || !kind(k).isWork() {
			candidates = append(candidates, oldestOverLimit(runs, 0)...)
		}
	}
	room := m.freedBytes
	for _, r := range m.list {
		if m.isCurrent(r.ID) || slices.Contains(candidates, r) {
			room += r.size
		}
	}
	if len(candidates) == 0 || room < m.size {
		return false
	}
	r := candidates[0]
	m.remove(r.ID)
	m.freedBytes += r.size
	if r.kind().isWork() {
		m.reportEviction(r)
	}
	return true
}

func (m *Model) reportEviction(r Summary) {
	m.evictions++
	text := say.Fill("This browser's storage is full. To save this run, the page deleted your work on “{title}”.", r.Title)
	switch {
	case m.evictions > 1:
		text = say.Fill("This browser's storage is full. To save this run, the page deleted {count} of your earlier ones.", m.evictions)
	case r.kind() == ownRun:
		text = say.Fill("This browser's storage is full. To save this run, the page deleted your oldest one, from {ago}.", m.FormatAge(r.Written))
	}
	m.notices.Warn(text, saveAsFile, notice.NewButton("Saved runs", action.ListSavedRuns, ""))
}

// othersByKind groups the saved runs by kind, oldest first. It omits the current run and m.refusedID.
func (m *Model) othersByKind() (runs [kindCount][]Summary) {
	hasNewer := map[string]bool{} // by the title of an own lesson
	for _, r := range m.list {
		k := r.kind()
		if k == ownLesson {
			if hasNewer[r.Title] {
				k = supersededLesson
			}
			hasNewer[r.Title] = true
		}
		if !m.isCurrent(r.ID) && r.ID != m.refusedID {
			runs[k] = slices.Insert(runs[k], 0, r)
		}
	}
	return runs
}

// oldestOverLimit returns the oldest runs to delete so that at most limit remain. It skips runs that are open in a tab.
func oldestOverLimit(runs []Summary, limit int) []Summary {
	closed := slices.DeleteFunc(slices.Clone(runs), func(r Summary) bool { return r.Open })
	return closed[:min(max(len(runs)-limit, 0), len(closed))]
}
