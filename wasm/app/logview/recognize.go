package logview

import (
	"bytes"

	"glassraft/core/script"
)

// HeadBytes is how much of a file IsLog needs.
const HeadBytes = 4 << 10

// logMagicNumbers are the beginnings of files that can only be logs: gzip, the UTF-16 of Windows PowerShell, and a Go panic.
var logMagicNumbers = [][]byte{{0x1f, 0x8b}, {0xff, 0xfe}, {0xfe, 0xff}, []byte("panic: ")}

// logMarkers are texts that logs of etcd and the errors of etcdctl have near their beginning, with and without times.
var logMarkers = [][]byte{[]byte(`"level":`), []byte("etcdserver"), []byte("raft.node: "), []byte(" is unhealthy: ")}

// IsLog reports whether a file that begins like this is a log, and neither a saved run nor a script. It
// only has to tell them apart: core/logs says whether the log is of any use.
func IsLog(head []byte) bool {
	for _, magic := range logMagicNumbers {
		if bytes.HasPrefix(head, magic) {
			return true
		}
	}
	if script.IsSaved(head) || bytes.HasPrefix(bytes.TrimLeft(head, "\ufeff \t\r\n"), []byte("glassraft ")) {
		return false
	}
	for _, sign := range logMarkers {
		if bytes.Contains(head, sign) {
			return true
		}
	}
	return hasTimeOfDay(head)
}

// hasTimeOfDay reports whether a text has a time of day: 16:06:15.
func hasTimeOfDay(text []byte) bool {
	const pattern = "00:00:00"
next:
	for i := 0; i+len(pattern) <= len(text); i++ {
		for j := range len(pattern) {
			c := text[i+j]
			if pattern[j] == ':' && c != ':' || pattern[j] == '0' && (c < '0' || c > '9') {
				continue next
			}
		}
		return true
	}
	return false
}
