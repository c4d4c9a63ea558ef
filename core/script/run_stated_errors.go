package script

import (
	"slices"
	"strings"

	"glassraft/core/internal/condition"
)

// errorPrefix precedes the error of a command, and an error with which a state machine answers a request.
const errorPrefix = "error: "

// withRewordedErrors returns a stated output in which each error from before release 1.8 is replaced with the actual
// error of the same command or request, if there is one. So a script still requires the failure, but not its old wording.
// With today's meanings, it changes nothing.
func (r *Runner) withRewordedErrors(stated string, actual Outcome) string {
	hasError := actual.Err != nil || strings.Contains(actual.Output, errorPrefix)
	if !hasError || !r.file.Meanings.UpTo(Meanings18) {
		return stated
	}
	bySubject := map[string]string{}
	for line := range strings.Lines(actual.Output) {
		if subject, isError := errorSubject(line); isError {
			bySubject[subject] = line
		}
	}
	// A link or result from before 1.8 can't be rewritten, so all its errors count as old.
	isStored := r.file.Meanings.UpTo(Meanings17)
	lines := slices.Collect(strings.Lines(stated))
	for i, line := range lines {
		subject, isError := errorSubject(line)
		isOld := condition.IsOldError(line)
		switch {
		case isError && (isOld || isStored) && bySubject[subject] != "":
			lines[i] = bySubject[subject]
		case !isError && r.printer.Interaction && actual.Err != nil && i == len(lines)-1:
			// These scripts have no errorPrefix. An error comes last, and usually begins with its command.
			command, _, _ := strings.Cut(actual.Err.Error(), ": ")
			if isOld || isStored && strings.HasPrefix(line, command+": ") {
				lines[i] = actual.Err.Error() + "\n"
			}
		}
	}
	return strings.Join(lines, "")
}

// errorSubject reports whether a line of output is an error. The subject is the text before errorPrefix: "" for the
// command's own error, and otherwise the words that name the request.
func errorSubject(line string) (subject string, isError bool) {
	subject, _, found := strings.Cut(line, errorPrefix)
	isResponse := strings.HasPrefix(strings.TrimSpace(subject), "request ") && strings.HasSuffix(subject, " answered ")
	return subject, found && (subject == "" || isResponse)
}
