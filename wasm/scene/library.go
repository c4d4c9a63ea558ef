package scene

import (
	"cmp"
	"fmt"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/course"
)

// lessons draws the list of lessons.
func (b *builder) lessons(m *app.Model) {
	b.in("card", nil, func() {
		b.card("Lessons", "Short guided runs. Leave one whenever you like; it will wait where you left off. ★ marks the short course of about an hour.")
		b.act("card", m, action.OpenTeachingGuide, "")
		b.ownLessons(m)
		b.listState(m)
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
				side = reachedText(r)
			}
			b.text(key, key+".reached", "span", side, "class", "hint", "data-testid", "reached."+l.Name)
		}
		b.ends("")
	})
}

// ownLessons lists the lessons that the user wrote, or opened from a link or file.
func (b *builder) ownLessons(m *app.Model) {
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
		b.text(key, key+".written", "span", m.Autosave.Ago(r.Written), "class", "hint")
	}
}

// listState says why a list is missing.
func (b *builder) listState(m *app.Model) {
	switch {
	case m.Course.Error != "":
		b.text("card", "library.error", "p", "The list could not be loaded: "+m.Course.Error, "class", "error", "role", "alert", "data-testid", "library-error")
	case m.Course.IsLoading():
		b.text("card", "library.loading", "p", "Loading the list …", "class", "hint")
	}
}

// scripts lists etcd/raft's own scripts, and offers to open a file or to write
// a new script.
func (b *builder) scripts(m *app.Model) {
	b.in("card", nil, func() {
		b.card("Scripts", "A script is a run as text: commands, and what you expect of them.")
		row := b.add("card", "library.own", "div", "class", "beside")
		for _, id := range []action.ID{action.OpenFile, action.NewScript, action.RunToScript} {
			b.act(row, m, id, "")
		}
		b.text("card", "library.upstream", "h3", "etcd/raft’s own scripts")
		b.text("card", "library.upstream.about", "p", "The library’s own interaction tests. They run here unchanged, and the page checks every output against the expected one.", "class", "hint")
		b.listState(m)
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
		b.ends("")
	})
}

func reachedText(r course.Progress) string {
	if r.Done {
		return "✓ finished"
	}
	return fmt.Sprintf("step %d of %d", r.Step, r.Steps)
}
