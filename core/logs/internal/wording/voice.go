package wording

import (
	"fmt"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/reading"
	"glassraft/core/logs/internal/record"
	"glassraft/core/logs/recording"
)

// Voice formats the member names, file names, times and quotations for one cluster's report.
type Voice struct {
	Cluster   *analysis.Cluster
	Anonymous bool
	Program   record.Program
	Files     []string     // the name of each file in the report
	Cited     map[int]bool // the files that the report has cited so far, as indexes in Files
}

// NewVoice returns the Voice for a cluster. If anonymous is set, it renames the cluster's members in place to S1, S2
// and so on. The caller must call done to restore their names.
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

// LineAt converts a position to the file name and line number that a report cites, and adds the file to Cited. The
// number can differ from p.Line, because lines may be read in another order, as in a log with the newest line first.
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

// HasEtcdServer reports whether the program is etcd or embeds it. Only then can its log lines about stops and failed
// requests be recognised.
func (v *Voice) HasEtcdServer() bool { return !v.Program.HasOwnServer() }

// ProgramName returns what a sentence calls the program.
func (v *Voice) ProgramName() string {
	if v.Program == record.OtherProgram {
		return "the program"
	}
	return analysis.Programs[v.Program].Name
}
