package record

import "bytes"

// Source is the tool that keeps a log, as far as the prefix of a line shows it.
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
	has := func(text string) bool { return bytes.Contains(rec.text, []byte(text)) }
	program, _ := splitJournalLine(rec.text)
	name, _, piped := bytes.Cut(rec.text, []byte(" | "))
	switch {
	case string(program) == "k3s" || has(`"k3s.service"`) || has("/rancher/k3s/"):
		return SourceK3s
	case len(program) > 0 || has(`"__REALTIME_TIMESTAMP"`):
		return SourceJournal
	case has("[pod/") || has(" stderr F ") || has(" stdout F ") || has("/etc/kubernetes/") || has(".svc."):
		return SourceKubernetes
	case bytes.HasPrefix(rec.text, []byte(`{"log":`)) || piped && !bytes.Contains(bytes.TrimSpace(name), []byte(" ")):
		return SourceDocker
	}
	return SourceUnknown
}
