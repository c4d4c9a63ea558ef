package logs

import (
	"fmt"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
	"glassraft/core/logs/recording"
)

// voice names the members, files and times of one cluster, and quotes its lines.
type voice struct {
	*diagnosis

	anonymous bool
	program   record.Program
	files     []string // the name of each file in the report
}

// newVoice returns the voice for a cluster. An anonymous one renames the members, until done is called.
func newVoice(d *diagnosis, anonymous bool) (v *voice, done func()) {
	v = &voice{diagnosis: d, anonymous: anonymous, program: d.group().program, files: fileNames(d.reader)}
	if !anonymous {
		return v, func() {}
	}
	v.files = v.anonymousFileNames()
	names := make([]string, len(d.members))
	for i, m := range d.members {
		names[i], m.name = m.name, fmt.Sprintf("S%d", i+1)
	}
	return v, func() {
		for i, m := range d.members {
			m.name = names[i]
		}
	}
}

// lineOf returns the position of a fact's line.
func (v *voice) lineOf(f *fact.Fact) recording.Line {
	return v.lineAt(position{file: v.reader.streams[f.Stream].file, line: f.Line})
}

// lineAt returns a position as a report cites it. The lines of a file may have been read in another order.
func (v *voice) lineAt(p position) recording.Line {
	return recording.Line{File: v.files[p.file], Number: v.reader.files[p.file].numbering.InFile(p.line)}
}

// formatID returns an id as the logs write it.
func (v *voice) formatID(id fact.ID) string {
	if v.groupRank > 0 {
		id %= memberNumbersLimit
	}
	return fmt.Sprintf("%x", id)
}

// isEtcd reports whether the report is about etcd itself, and so may name its commands, flags and releases.
func (v *voice) isEtcd() bool { return v.program == record.Etcd }

// hasEtcdServer reports whether the program is etcd or embeds it, so that its stops and failed requests leave known lines.
func (v *voice) hasEtcdServer() bool { return !v.program.HasOwnServer() }

// programName returns what a sentence calls the program.
func (v *voice) programName() string {
	if v.program == record.OtherProgram {
		return "the program"
	}
	return programs[v.program].name
}
