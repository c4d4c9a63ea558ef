package record

import "bytes"

// Source is the tool that collects a log, as far as a line reveals it.
type Source uint8

const (
	SourceUnknown Source = iota
	SourceJournal
	SourceK3s // the journal of k3s, which embeds etcd
	SourceKubernetes
	SourceDocker
)

// Source returns the tool that a record came from.
func (rec *Record) Source() Source {
	program, _ := splitJournalLine(rec.text)
	name, _, piped := bytes.Cut(rec.text, []byte(" | "))
	switch {
	case string(program) == "k3s" || ContainsAny(rec.text, `"k3s.service"`, "/rancher/k3s/"):
		return SourceK3s
	case len(program) > 0 || ContainsAny(rec.text, `"__REALTIME_TIMESTAMP"`):
		return SourceJournal
	case ContainsAny(rec.text, "[pod/", " stderr F ", " stdout F ", "/etc/kubernetes/", ".svc."):
		return SourceKubernetes
	case bytes.HasPrefix(rec.text, []byte(`{"log":`)) || piped && !bytes.Contains(bytes.TrimSpace(name), []byte(" ")):
		return SourceDocker
	}
	return SourceUnknown
}
