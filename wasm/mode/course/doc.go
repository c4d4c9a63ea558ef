// Package course holds what the page can open without a file: its own lessons and challenges, the reader's
// progress in each, links to them, and etcd/raft's own interaction scripts. These lists and the questions for package ask
// are files of the site, which are loaded on demand.
//
// It does not open lessons or scripts (package lesson does) or the course page (package navigation does), and does not
// contain them (web/lessons does).
//
// Read course.go (the lists), then place.go (which step a link leads to), progress.go (where the reader is),
// achievements.go (what they have done), quiz.go (their score), path.go (which lesson comes next), ending.go,
// contents.go (what the course page lists) and challenges.go.
//
//	lesson, at, err := m.Find(course.ParseLink("lesson.first-election.3"), window)
//
// # Progress
//
// The settings hold the step that the reader has reached in each lesson. What they have done is in the browser's storage under
// the key glassraft.progress: the line "glassraft progress 1", and then one word on each line.
//
//   - LESSON:read: the reader has reached the lesson's last step.
//   - LESSON:answered:STEP: they have answered the question at the step with this name, rightly or not.
//   - LESSON:right:STEP and LESSON:wrong:STEP: they have given such an answer there, at least once.
//   - LESSON:attempt:N: they have begun attempt N at a quiz. The highest number is the current attempt, and the first
//     attempt needs no such word.
//   - LESSON:attempt:N:STEP:VERDICT: the question at this step counts as right, wrong or skipped in that attempt.
//   - LESSON:finished: they have read it and answered every question, or an earlier release counted it as finished.
//   - LESSON:task: they have reached the goals of its “Try it yourself”.
//   - challenge.NAME:solved:MOVES: they have solved the challenge in this number of moves; the lowest number counts.
//
// Words are only added, and unknown ones are kept. Before a tab writes, it reads what is stored and merges it with its own
// changes, so two tabs lose neither progress nor settings.
//
// Progress in a lesson that was renamed, or merged into another (web/course.txt), counts for the lesson that took it over. If the
// old lesson was finished, so is that one. If it was only begun, that one opens at the matching step, unless it has a step of its
// own. No lesson's own progress is lowered.
package course
