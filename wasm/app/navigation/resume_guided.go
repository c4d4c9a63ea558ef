package navigation

import (
	"glassraft/core/script"
	"glassraft/wasm/app/autosave"
	"glassraft/wasm/app/link"
	"glassraft/wasm/mode/course"
	"glassraft/wasm/mode/lesson"
)

// reopenGuided opens a saved run in its challenge, lesson or script, and reports whether it has succeeded.
func (m *Model) reopenGuided(run autosave.Record) bool {
	switch {
	case run.Attempt != nil:
		return m.atomically(func() error { return m.challenges.Resume(run.Attempt) }) == nil
	case run.KnowsLessonEvents() && m.canReopen(run.Lesson):
		return m.atomically(func() error { return m.reopenLesson(run) }) == nil
	case run.ScriptLink != "":
		return m.atomically(func() error { return m.reopenScript(run) }) == nil
	}
	return false
}

// canReopen reports whether the lesson of a link can be opened at once, without loading anything.
func (m *Model) canReopen(fragment string) bool {
	return course.IsLink(fragment) && len(m.course.Lessons) > 0 || link.IsLesson(fragment)
}

// reopenScript opens the script of a run at the same event, so that its remaining commands can still run.
func (m *Model) reopenScript(run autosave.Record) error {
	defer m.ResumeCounting()
	return m.lessons.RestoreScript(run)
}

// reopenLesson opens the lesson of a run at the same step and event. It returns an error if the lesson's events have changed
// since; the caller then opens the run in free play.
func (m *Model) reopenLesson(run autosave.Record) error {
	if err := m.lessons.Restore(run); err != nil {
		return err
	}
	if run.OwnEvents {
		defer m.ResumeCounting()
		return m.lessons.RestoreBranches(run)
	}
	if run.Option > 0 {
		return m.lessons.ShowOption(run.Option - 1)
	}
	if run.Event > m.session.Total() { // The saved event comes after this step, so run the lesson up to the next one.
		if err := m.lessons.GoToCommand(m.lessons.Player().CursorAtNextStep()); err != nil {
			return err
		}
	}
	if run.Event != m.session.Frame.Event {
		if err := m.session.SeekIndex(min(run.Event, m.session.Total())); err != nil {
			return err
		}
	}
	saved, err := script.LoadWatched(run.Run, nil, m.session.Watch) // If the run doesn't load completely, stay in the lesson.
	if err == nil && saved.Fingerprint(saved.At()) != m.session.History().Fingerprint(m.session.History().At()) {
		return lesson.ErrChanged
	}
	return m.session.Watch(m.session.History()) // It fails if the user has stopped the loading.
}
