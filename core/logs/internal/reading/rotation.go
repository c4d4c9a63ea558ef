package reading

import (
	"cmp"
	"slices"
	"strings"

	"glassraft/core/logs/internal/record"
)

// rotationSuffix is an example of the timestamp that some tools add to the name of a rotated log,
// before ".log".
const rotationSuffix = "-2026-12-18T16-06-05.000"

// RotationGroup returns the name that all files of a rotated log have in common. Besides rotationSuffix, it recognises
// names such as etcd.log.1.gz, etcd.log-20261218 and 0.log.20261218-160605, and the number that is added to a duplicate
// name, as in "etcd.log (2)".
func RotationGroup(name string) string {
	stem, suffix, isLog := strings.CutLast(name, ".log")
	if !isLog || strings.Trim(suffix, "0123456789-.bgz ()") != "" {
		return name
	}
	if i := len(stem) - len(rotationSuffix); i > 0 && stem[i] == '-' && strings.Trim(stem[i:], "0123456789-.") == "T" {
		stem = stem[:i]
	}
	return stem
}

// alignRotatedFiles keeps times monotonic across the files of a rotated log. A timestamp with whole seconds at the
// start of one file can seem earlier than the end of the previous file, and is moved up to it. Stream.advance does the
// same within a file.
func (r *Logs) alignRotatedFiles() {
	files := r.sortedRotatedFiles()
	least := make([]record.Time, len(r.Files)) // the earliest possible time in each file
	for i := 1; i < len(files); i++ {
		before, part := files[i-1], files[i]
		if before.group == part.group && part.begin < before.end && before.end-part.begin < record.Second {
			least[part.file] = before.end
		}
	}
	if !slices.ContainsFunc(least, func(t record.Time) bool { return t > 0 }) {
		return
	}
	for f := range r.Facts {
		if f.Coarse {
			f.At = max(f.At, least[r.Streams[f.Stream].File])
		}
	}
	for _, s := range r.Streams {
		for i := range s.Processes {
			s.Processes[i].From, s.Processes[i].To = max(s.Processes[i].From, least[s.File]), max(s.Processes[i].To, least[s.File])
		}
	}
}

// FileOrder returns the sort position of each file. Files keep the order in which they were read, except
// that the parts of a rotated log are grouped and sorted by time.
func (r *Logs) FileOrder() []int {
	order := make([]int, len(r.Files))
	for place, part := range r.sortedRotatedFiles() {
		order[part.file] = place
	}
	return order
}

// rotatedFile is a file that may be a part of a rotated log.
type rotatedFile struct {
	file       int
	group      int // identifies the rotated log: the index of the first of its files that was read
	begin, end record.Time
}

// sortedRotatedFiles returns the files grouped by rotated log, and sorted by time within each group.
func (r *Logs) sortedRotatedFiles() []rotatedFile {
	first := map[string]int{}
	files := make([]rotatedFile, len(r.Files))
	for i, f := range r.Files {
		if _, known := first[f.Rotation]; !known {
			first[f.Rotation] = i
		}
		files[i] = rotatedFile{file: i, group: first[f.Rotation]}
	}
	for _, s := range slices.Backward(r.Streams) {
		f := &files[s.File]
		f.begin, f.end = s.Processes[0].From, max(f.end, s.Now)
	}
	slices.SortStableFunc(files, func(a, b rotatedFile) int {
		return cmp.Or(cmp.Compare(a.group, b.group), cmp.Compare(a.end, b.end), cmp.Compare(a.begin, b.begin))
	})
	return files
}
