package wording

import (
	"fmt"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/reading"
	"glassraft/core/logs/internal/record"
	"glassraft/core/logs/recording"
)

// Voice names the members, files and times of one cluster, and quotes its lines.
type Voice struct {
	Cluster   *analysis.Cluster
	Anonymous bool
	Program   record.Program
	Files     []string     // the name of each file in the report
	Cited     map[int]bool // the files of which the report has cited a line so far, by their index in Files
}

// NewVoice returns the voice for a cluster. An anonymous one renames the members, until done is called.
func NewVoice(cluster *analysis.Cluster, anonymous bool) (v *Voice, done func()) {
	v = &Voice{Cluster: cluster, Anonymous: anonymous, Program: cluster.Group().Program, Files: FileNames(cluster.Logs), Cited: map[int]bool{}}
	if !anonymous {
		return v, func() {}
	}
	v.Files = v.anonymousFileNames()
	names := make([]string, len(cluster.Members))
	for i, m := range cluster.Members {
		names[i], m.Name = m.Name, fmt.Sprintf("S%d", i+1)
	}
	return v, func() {
		for i, m := range cluster.Members {
			m.Name = names[i]
		}
	}
}

// LineOf returns the position of a fact's line.
func (v *Voice) LineOf(f *fact.Fact) recording.Line {
	return v.LineAt(reading.Position{File: v.Cluster.Logs.Streams[f.Stream].File, Line: f.Line})
}

// LineAt returns a position as a report cites it, and adds its file to Cited. The lines of a file may have been read in
// another order.
func (v *Voice) LineAt(p reading.Position) recording.Line {
	v.Cited[p.File] = true
	return recording.Line{File: v.Files[p.File], Number: v.Cluster.Logs.Files[p.File].Numbering.InFile(p.Line)}
}

// FormatID returns an id as the logs write it.
func (v *Voice) FormatID(id fact.ID) string {
	if v.Cluster.GroupRank > 0 {
		id %= reading.MemberNumbersLimit
	}
	return fmt.Sprintf("%x", id)
}

// IsEtcd reports whether the report is about etcd itself, and so may name its commands, flags and releases.
func (v *Voice) IsEtcd() bool { return v.Program == record.Etcd }

// HasEtcdServer reports whether the program is etcd or embeds it, so that its stops and failed requests leave known lines.
func (v *Voice) HasEtcdServer() bool { return !v.Program.HasOwnServer() }

// ProgramName returns what a sentence calls the program.
func (v *Voice) ProgramName() string {
	if v.Program == record.OtherProgram {
		return "the program"
	}
	return analysis.Programs[v.Program].Name
}
