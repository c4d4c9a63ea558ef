package logs

import (
	"cmp"
	"slices"
	"strings"

	"glassraft/core/logs/internal/record"
)

// rotationSuffix is an example of the timestamp that some tools add to the name of a rotated log,
// before ".log".
const rotationSuffix = "-2026-12-18T16-06-05.000"

// rotationGroup returns the name that a log and its rotated parts have in common. Parts may also be
// called etcd.log.1.gz, etcd.log-20261218 or 0.log.20261218-160605, and withUniqueNames may have added a
// number: etcd.log (2).
func rotationGroup(name string) string {
	end := strings.LastIndex(name, ".log")
	if end < 0 || strings.Trim(name[end+len(".log"):], "0123456789-.gz ()") != "" {
		return name
	}
	stem := name[:end]
	if i := len(stem) - len(rotationSuffix); i > 0 && stem[i] == '-' && strings.Trim(stem[i:], "0123456789-.") == "T" {
		stem = stem[:i]
	}
	return stem
}

// alignParts corrects the first times of a log's later parts if they have only whole seconds: no line is
// older than the one before it. Within a file, advance does the same.
func (r *Reader) alignParts() {
	files := r.sortedParts()
	least := make([]record.Time, len(r.files)) // the earliest possible time in each file
	for i := 1; i < len(files); i++ {
		before, part := files[i-1], files[i]
		if before.group == part.group && part.begin < before.end && before.end-part.begin < record.Second {
			least[part.file] = before.end
		}
	}
	if !slices.ContainsFunc(least, func(t record.Time) bool { return t > 0 }) {
		return
	}
	for f := range r.facts {
		if f.Coarse {
			f.At = max(f.At, least[r.streams[f.Stream].file])
		}
	}
	for _, s := range r.streams {
		for i := range s.processes {
			s.processes[i].from, s.processes[i].to = max(s.processes[i].from, least[s.file]), max(s.processes[i].to, least[s.file])
		}
	}
}

// fileOrder returns the position of each file in the order of reading, but with the parts of a rotated log by
// time.
func (r *Reader) fileOrder() []int {
	order := make([]int, len(r.files))
	for place, part := range r.sortedParts() {
		order[part.file] = place
	}
	return order
}

// logPart is a file that may be a part of a rotated log.
type logPart struct {
	file       int
	group      int // the first file of the same log
	begin, end record.Time
}

// sortedParts returns the files with the parts of each log together, by time.
func (r *Reader) sortedParts() []logPart {
	first := map[string]int{}
	files := make([]logPart, len(r.files))
	for i, f := range r.files {
		if _, known := first[rotationGroup(f.name)]; !known {
			first[rotationGroup(f.name)] = i
		}
		files[i] = logPart{file: i, group: first[rotationGroup(f.name)]}
	}
	for _, s := range slices.Backward(r.streams) {
		f := &files[s.file]
		f.begin, f.end = s.processes[0].from, max(f.end, s.now)
	}
	slices.SortStableFunc(files, func(a, b logPart) int {
		return cmp.Or(cmp.Compare(a.group, b.group), cmp.Compare(a.end, b.end), cmp.Compare(a.begin, b.begin))
	})
	return files
}
