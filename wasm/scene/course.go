package scene

import (
	"cmp"
	"fmt"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/course"
)

// drawLessonsDialog draws the list of lessons.
func drawLessonsDialog(b *builder, m *app.Model) {
	b.addGroup("card", nil, func() {
		drawDialogHeader(b, "Lessons", "Short guided runs. Leave one whenever you like; it will wait where you left off. ★ marks the short course of about an hour.")
		drawActionButton(b, "card", m, action.OpenTeachingGuide, "")
		drawOwnLessons(b, m)
		drawLoadingStatus(b, m)
		chapter, list := "", ""
		for _, l := range m.Course.Lessons {
			if l.Chapter != chapter {
				chapter = l.Chapter
				b.text("card", "library.chapter."+l.Name, "h3", chapter)
				list = b.add("card", "library.lessons."+l.Name, "div", "class", "shelf")
			}
			key := "library." + l.Name
			b.add(list, key, "button", "type", "button", "data-act", string(action.OpenLesson), "data-arg", l.Name, "data-testid", "lesson."+l.Name)
			words := b.add(key, key+".words", "span", "class", "told")
			b.text(words, key+".name", "span", fmt.Sprintf("%d · %s", l.Number, l.Title)+when(l.IsShort, " ★"))
			if l.Goal != "" {
				b.text(words, key+".goal", "span", l.Goal, "class", "about")
			}
			side := fmt.Sprintf("%d min", l.Minutes)
			if r, ok := m.Course.ProgressIn(l.Name); ok {
				side = progressText(r)
			}
			b.text(key, key+".reached", "span", side, "class", "hint", "data-testid", "reached."+l.Name)
		}
		drawDialogFooter(b, "")
	})
}

// drawOwnLessons lists the lessons that the user wrote, or opened from a link or file.
func drawOwnLessons(b *builder, m *app.Model) {
	list := m.Autosave.OwnLessons()
	if len(list) == 0 {
		return
	}
	b.text("card", "library.yours", "h3", "Your lessons")
	b.add("card", "library.yours.list", "div", "class", "shelf")
	for _, r := range list {
		key := "library.yours." + r.ID
		b.add("library.yours.list", key, "button", "type", "button", "data-act", string(action.OpenSavedRun), "data-arg", r.ID, "data-testid", "own-lesson")
		b.text(key, key+".name", "span", cmp.Or(r.Title, "lesson"), "class", "told")
		b.text(key, key+".written", "span", m.Autosave.FormatAge(r.Written), "class", "hint")
	}
}

// drawLoadingStatus shows that the list of lessons and scripts is still loading, or why it failed to load.
func drawLoadingStatus(b *builder, m *app.Model) {
	switch {
	case m.Course.Error != "":
		b.text("card", "library.error", "p", "The list could not be loaded: "+m.Course.Error, "class", "error", "role", "alert", "data-testid", "library-error")
	case m.Course.IsLoading():
		b.text("card", "library.loading", "p", "Loading the list …", "class", "hint")
	}
}

// drawScriptsDialog lists etcd/raft's own scripts, with buttons to open a file or write a new script.
func drawScriptsDialog(b *builder, m *app.Model) {
	b.addGroup("card", nil, func() {
		drawDialogHeader(b, "Scripts", "A script is a run as text: commands, and what you expect of them.")
		row := b.add("card", "library.own", "div", "class", "beside")
		for _, id := range []action.ID{action.OpenFile, action.NewScript, action.RunToScript} {
			drawActionButton(b, row, m, id, "")
		}
		b.text("card", "library.upstream", "h3", "etcd/raft’s own scripts")
		b.text("card", "library.upstream.about", "p", "The library’s own interaction tests. They run here unchanged, and the page checks every output against the expected one.", "class", "hint")
		drawLoadingStatus(b, m)
		group, shelf := "", ""
		for i, s := range m.Course.Scripts {
			if i == 0 || s.Group != group {
				group = s.Group
				if group != "" {
					b.text("card", fmt.Sprintf("library.scripts.%d.group", i), "h3", group)
				}
				shelf = b.add("card", fmt.Sprintf("library.scripts.%d", i), "div", "class", "shelf")
			}
			key := "library.script." + s.File
			about := s.About
			if about == "" && s.Title != s.Name {
				about = s.Title
			}
			b.add(shelf, key, "button", "type", "button", "class", "told", "data-act", string(action.OpenScript), "data-arg", s.File, "data-testid", "site-script")
			b.text(key, key+".name", "span", s.Name)
			if about != "" {
				b.text(key, key+".about", "span", about, "class", "about")
			}
		}
		drawDialogFooter(b, "")
	})
}

func progressText(r course.Progress) string {
	if r.Done {
		return "✓ finished"
	}
	return fmt.Sprintf("step %d of %d", r.Step, r.Steps)
}
