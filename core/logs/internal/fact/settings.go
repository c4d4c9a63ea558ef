package fact

import (
	"bytes"
	"cmp"
	"fmt"
	"strings"

	"glassraft/core/logs/internal/record"
)

// Settings are the settings that a process logs and that package advice needs. Those that were not logged are zero.
type Settings struct {
	Release              Release
	DataDir, WALDir      string // WALDir is set only if it is not in DataDir
	PeerURLs, ClientURLs string // the advertised ones, with commas between them
	Heartbeat            record.Time
}

// Release is a release of etcd, such as 3_05_021 for 3.5.21. It is 0 if unknown.
type Release uint32

// Before reports whether a release is known and older than another.
func (r Release) Before(other Release) bool { return r != 0 && r < other }

func parseRelease(text string) Release {
	var major, minor, patch uint8
	if n, _ := fmt.Sscanf(text, "%d.%d.%d", &major, &minor, &patch); n < 3 || minor > 99 {
		return 0
	}
	return Release(major)*100_000 + Release(minor)*1000 + Release(patch)
}

// settingBytesMax limits each setting. A longer one counts as unknown.
const settingBytesMax = 300

// textSettings maps the NAME of a "NAME = VALUE" line in a text log to the corresponding field of JSON logs.
var textSettings = map[string]string{
	"data dir":                    "data-dir",
	"dedicated WAL dir":           "wal-dir-dedicated",
	"initial advertise peer URLs": "initial-advertise-peer-urls",
	"advertise client URLs":       "advertise-client-urls",
	"heartbeat":                   "heartbeat-interval",
}

// Read notes the settings in a record. f must be the result of Match for that record.
func (s *Settings) Read(r *record.Record, f *Fact) {
	if r.JSON {
		if f.IsAny(Named, Launched, Published, LateHeartbeat) {
			for name, value := range r.Fields.All {
				s.set(string(name), value)
			}
		}
		return
	}
	if name, value, is := bytes.Cut(r.Message, []byte(" = ")); is {
		s.set(textSettings[string(name)], value)
	}
	switch f.Kind {
	case Launched:
		s.set("etcd-version", between(r.Message, "etcd Version: ", " "))
	case Published:
		s.set("local-member-attributes", r.Message)
	case LateHeartbeat:
		s.set("heartbeat-interval", between(r.Message, "exceeded the ", " "))
	}
}

func (s *Settings) set(field string, value []byte) {
	if len(value) == 0 || len(value) > settingBytesMax {
		return
	}
	switch field {
	case "etcd-version":
		s.Release = parseRelease(string(value))
	case "data-dir":
		s.DataDir = string(value)
	case "wal-dir-dedicated":
		s.WALDir = string(value)
	case "initial-advertise-peer-urls":
		s.PeerURLs = JoinURLs(string(value))
	case "advertise-client-urls":
		s.ClientURLs = JoinURLs(string(value))
	case "local-member-attributes":
		s.ClientURLs = cmp.Or(s.ClientURLs, JoinURLs(string(between(value, "ClientURLs:[", "]}"))))
	case "heartbeat-interval":
		if interval, ok := parseDuration(value); ok {
			s.Heartbeat = interval
		}
	}
}

// between returns the text between the markers from and to. If to is missing, the result extends to the end of the
// text. If from is missing, it is nil.
func between(text []byte, from, to string) []byte {
	_, rest, _ := bytes.Cut(text, []byte(from))
	part, _, _ := bytes.Cut(rest, []byte(to))
	return part
}

// JoinURLs converts a list of URLs, in JSON or as Go prints a slice, into the comma-separated form of etcd's flags. It
// returns "" if an element is not a URL.
func JoinURLs(list string) string {
	isSeparator := func(c rune) bool { return c == ' ' || c == ',' || c == '"' }
	urls := strings.FieldsFunc(strings.Trim(list, "[]"), isSeparator)
	for _, url := range urls {
		if !strings.HasPrefix(url, "http://") && !strings.HasPrefix(url, "https://") {
			return ""
		}
	}
	return strings.Join(urls, ",")
}

// Or returns s, with its unknown settings filled in from other.
func (s Settings) Or(other Settings) Settings {
	return Settings{
		Release:    cmp.Or(s.Release, other.Release),
		DataDir:    cmp.Or(s.DataDir, other.DataDir),
		WALDir:     cmp.Or(s.WALDir, other.WALDir),
		PeerURLs:   cmp.Or(s.PeerURLs, other.PeerURLs),
		ClientURLs: cmp.Or(s.ClientURLs, other.ClientURLs),
		Heartbeat:  cmp.Or(s.Heartbeat, other.Heartbeat),
	}
}
