// Package course holds the lists of built-in lessons and challenges, and of etcd/raft's own interaction scripts. It
// resolves links to lessons and challenges, and tracks the reader's progress. The lists are fetched from the site on
// demand, as are the frequently asked questions that package ask searches.
//
// The lessons themselves are in web/lessons. Package lesson opens lessons and scripts, and package navigation opens the
// course page.
//
// Read course.go (the lists), then place.go (which step a link leads to), progress.go (how far the reader has come),
// achievements.go (what they have done), quiz.go (their score), resume.go (at which step a lesson opens), path.go
// (which lesson comes next), ending.go, contents.go (what the course page lists) and challenges.go.
//
//	lesson, at, err := m.Find(course.ParseLink("lesson.first-election.3"), window)
//
// # Terms
//
//	course page  the screen that lists the lessons and challenges
//	path         the one-hour path: the introductory selection of lessons, marked by web.Lesson.IsShort
//	ending       the summary screen that follows the last lesson of the path
//	place        a lesson and a step in it, as named by a link or a button
//	bookmark     the step of a lesson to which the reader last moved, in any tab
//	look-up      a visit to a lesson that the answer to a frequently asked question has opened; it records no progress
//	read         describes a lesson whose last step the reader has reached
//	open         describes a question that the reader has neither answered nor, in a quiz, skipped
//	finished     describes a lesson that is read, and has no open question; also called done
//	task         the "Try it yourself" exercise of a lesson
//	quiz         a lesson whose questions are scored; each question names the lesson that teaches its answer
//	achievement  a stored string that records one thing that the reader has done
//	rollback     restoring a copy of the model after a failed update (see wasm/app/transaction)
//
// # Progress
//
// The furthest step that the reader has reached in each lesson is saved with the settings.
//
// Bookmarks are saved under the key glassraft.bookmarks, separated by spaces. For example, a-write:3/9/12 means that
// the reader moved to step 3 when their furthest step was 9 of 12. A bookmark is outdated once those two numbers differ
// from the settings: the reader has gone on in a release that has no bookmarks (up to 1.8), has begun another attempt
// at a quiz, or the lesson has changed.
//
// Achievements are saved under the key glassraft.progress, one per line, after the header line "glassraft progress 1".
// STEP below is the name of a step.
//
//   - LESSON:read: the reader has reached the lesson's last step.
//   - LESSON:looked-up: in release 1.6, the progress in the lesson came from a look-up. Until LESSON:begun says that they
//     have since taken the lesson, it doesn't decide which lesson comes next.
//   - LESSON:answered:STEP: they have answered the question at this step, correctly or not.
//   - LESSON:right:STEP and LESSON:wrong:STEP: they have answered it correctly, or incorrectly, at least once.
//   - LESSON:attempt:N: they have begun attempt N at a quiz. The highest number is the current attempt. The first
//     attempt is implicit.
//   - LESSON:attempt:N:STEP:VERDICT: the question at this step counts as right, wrong or skipped in that attempt.
//   - LESSON:finished: they have read it and left no question open, or an earlier release counted it as finished.
//   - LESSON:task: they have reached the goals of its task.
//   - challenge.NAME:solved:MOVES: they have solved the challenge in this number of moves; the lowest number counts.
//
// Achievements are never removed, even if this release doesn't recognise them. Model holds only a copy of the progress,
// which package settings keeps up to date with the storage.
//
// When a lesson is renamed or merged into another (see web/course.txt), its progress carries over to the new lesson. If
// the old lesson was finished, the new lesson is finished too. If it was only started, the new lesson opens at the
// matching step, unless the reader already has a position in the new lesson. This never reduces the new lesson's
// progress.
package course
