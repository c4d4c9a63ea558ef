package record

import (
	"bytes"
	"errors"
)

// unwrap extracts etcd's line from the wrapper that k0s or CloudWatch's text output puts around it. The distribution is
// K0s for a line from k0s, and PlainEtcd otherwise. It may overwrite text.
func unwrap(text []byte) ([]byte, Distribution) {
	if rest, is := bytes.CutPrefix(text, []byte("EVENTS\t")); is { // the time of ingestion, the line, and its time
		if first, last := bytes.IndexByte(rest, '\t'), bytes.LastIndexByte(rest, '\t'); first < last {
			return append(text[:0], rest[first+1:last]...), PlainEtcd
		}
	}
	if !ContainsAny(text[max(0, len(text)-k0sFieldsBytesMax):], `" component=etcd`) {
		return text, PlainEtcd
	}
	from, message := bytes.Index(text, []byte(`time="`)), bytes.Index(text, []byte(` msg="`))
	if from < 0 || message < from {
		return text, K0s
	}
	quoted := text[message+len(" msg="):]
	inner := unquote(quoted[:stringEnd(quoted)])
	if f, _ := locate(inner); f == formatNone && !isCrash(inner) { // Leave k0s's own messages about etcd as they are.
		return text, K0s
	}
	return append(text[:from], inner...), K0s
}

// k0sFieldsBytesMax is the length of the fields that k0s puts after a line, with room to spare.
const k0sFieldsBytesMax = 64

// toolNotes begin the lines that kubectl and the journal's viewers print around a log.
var toolNotes = []string{
	"Defaulted container ", "Defaulting container name ", "Use 'kubectl describe pod/", "unable to retrieve container logs for ",
	"==== START logs for ", "==== END logs for ",
}

// isToolNote reports whether a line is a note of the tool that printed the log.
func isToolNote(text []byte) bool {
	choosesPod := hasPrefix(text, "Found ") && ContainsAny(text, " pods, using pod/")
	hasPageTokens := hasPrefix(text, "b/") && ContainsAny(text, "\tf/") // of CloudWatch
	return choosesPod || hasPageTokens || hasAnyPrefix(text, toolNotes...)
}

var errYAML = errors.New("it is YAML output from gcloud logging read (export it again with --format=json)")
