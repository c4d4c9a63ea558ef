package fact

import "strings"

// phrases are fixed texts of etcd, raft and Go that describe an error but contain no host names, keys
// or other private data.
var phrases = []string{
	// signals
	"terminated", "interrupt",
	// the network
	"connection refused", "connection reset by peer", "broken pipe", "i/o timeout", "no route to host", "network is unreachable", "no such host",
	"server misbehaving", "unexpected EOF", "EOF", "use of closed network connection", "address already in use", "cannot assign requested address",
	"context deadline exceeded", "context canceled",
	// certificates
	"rejected connection", "bad certificate", "certificate is valid for", "certificate has expired or is not yet valid", "expired certificate",
	"certificate signed by unknown authority", "first record does not look like a TLS handshake", "didn't provide a certificate",
	// peers and members
	"prober detected unhealthy status", "health check for peer", "failed to reach the peer", "failed to get version", "cannot get the version of member",
	"failed to find remote peer in cluster", "TCP streaming connection", "became inactive", "failed to dial", "failed to read", "failed to write",
	"cluster ID mismatch", "request sent was ignored", "has already been bootstrapped", "permanently removed from the cluster",
	"data-dir used by this member must be removed", "rejected stream from remote peer because it was removed", "member count is unequal",
	"failed to publish local member", "publish error", "unhealthy cluster", "leadership transfer failed", "clock drift", "clock difference",
	"sending buffer is full", "failed to process Raft message",
	// raft
	"stepped down to follower since quorum is not active", "no leader", "leader changed", "A tick missed to fire", "failed to send out heartbeat on time",
	"is out of range", "Was the raft log corrupted, truncated, or lost?", "waiting for ReadIndex response took too long", "timed out waiting for read index response",
	// requests
	"failed to apply request", "request timed out", "request cancelled", "request stats", "took too long", "too many requests", "request is too large",
	"required revision has been compacted", "lease not found", "failed to revoke lease", "invalid auth token", "authentication failed", "serving /health false",
	// disks and data
	"slow fdatasync", "no space left on device", "no space", "database space exceeded", "exceeded backend quota", "NOSPACE", "CORRUPT", "corrupt cluster",
	"crc mismatch", "failed to recover v3 backend from snapshot", "snapshot file doesn't exist", "permission denied", "read-only file system",
	"no such file or directory", "too many open files", "input/output error", "file already locked",
	// startup failures and crashes
	"discovery failed", "bootstrap failed", "failed to start etcd", "server error", "server stopped", "panic:", "fatal error:", "runtime error",
	"nil pointer dereference", "out of memory", "Main process exited",
}

// Phrases returns the known phrases that occur in a text, in order of appearance and without duplicates.
func Phrases(text string) (found []string) {
	seen := map[string]bool{}
	for i := 0; i < len(text); i++ {
		longest := ""
		for _, p := range phrases {
			if len(p) > len(longest) && strings.HasPrefix(text[i:], p) {
				longest = p
			}
		}
		if longest == "" {
			continue
		}
		if i += len(longest) - 1; !seen[longest] {
			found, seen[longest] = append(found, longest), true
		}
	}
	return found
}
