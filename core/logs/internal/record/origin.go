package record

import (
	"bytes"
	"regexp"
	"strings"
)

// etcdMarkers are field names and addresses that identify a line as one of etcd's.
var etcdMarkers = []string{"local-member-id", "go.etcd.io/", "etcd-endpoints://", "etcdserver/", "etcdmain/", "etcdhttp/", "rafthttp/", "v3rpc/"}

// etcdCallers is the set of etcd's source directories that can appear in a record's caller. Where other programs have a
// directory of the same name, it lists individual files instead.
var etcdCallers = func() map[string]bool {
	all := map[string]bool{}
	const names = `
		etcdserver etcdmain etcdhttp rafthttp v3rpc embed mvcc wal snap membership traceutil v3compactor v3alarm
		v2store v2http v2auth v2discovery v3discovery v3client v3election v3lock grpcproxy tcpproxy cindex clientv3
		etcdutl leasehttp api/capability.go apply/apply.go apply/backend.go apply/uber_applier.go apply/quota.go
		apply/apply_auth.go auth/store.go auth/jwt.go auth/simple_token.go auth/range_perm_cache.go
		backend/backend.go backend/batch_tx.go backend/config_linux.go backend/verify.go buckets/bucket.go
		fileutil/purge.go fileutil/fileutil.go flags/flag.go lease/lessor.go netutil/netutil.go
		osutil/interrupt_unix.go raft/raft.go raft/node.go raft/log.go raft/log_unstable.go read/read.go
		schema/migration.go schema/schema.go schema/membership.go schema/cindex.go schema/alarm.go schema/auth.go
		schema/auth_roles.go schema/auth_users.go schema/confstate.go schema/actions.go storage/backend.go
		storage/quota.go storage/storage.go storage/util.go storage/hooks.go transport/listener.go
		transport/listener_tls.go txn/util.go txn/txn.go txn/range.go verify/verify.go version/monitor.go
		version/manager.go version/downgrade.go zapgrpc/zapgrpc.go flags/ignored.go schedule/schedule.go v2stats`
	for _, name := range strings.Fields(names) {
		all[name] = true
	}
	return all
}()

// FromEtcd reports whether a record was evidently written by etcd or another known Program, and not by an unrelated
// program that uses the same log format.
func (rec *Record) FromEtcd() bool {
	if rec.Foreign {
		return false
	}
	switch {
	case rec.etcdFormat, rec.Program.HasOwnServer(), isEtcdCaller(rec.caller), hasPrefix(rec.Message, "etcdserver: "):
		return true
	case hasPrefix(rec.Message, `rejected connection from "`) && ContainsAny(rec.Message, `, ServerName "`):
		return true
	case rec.Program == PD && ContainsAny(rec.text, "remote-peer-id", "etcd", "[PD:", "pd-server", `["run server failed"]`):
		return true
	case rec.InStackTrace() && ContainsAny(rec.text, "/etcd/", "go.etcd.io/"):
		return true
	}
	return (rec.Level != 0 || rec.JSON) && (ContainsAny(rec.text, etcdMarkers...) || namesEtcdSource(rec.text) || looksLikeRaft(rec.Message))
}

// namesEtcdSource reports whether a line mentions a position in etcd's source, such as "wal/wal.go:805".
func namesEtcdSource(text []byte) bool {
	end := bytes.Index(text, []byte(".go:"))
	return end > 0 && isEtcdCaller(text[bytes.LastIndexAny(text[:end], " \t\"[=")+1:])
}

// isEtcdCaller reports whether a record's caller, such as "mvcc/index.go:214", is in etcd or in one of its modules.
func isEtcdCaller(caller []byte) bool {
	file, _, _ := bytes.Cut(caller, []byte(":"))
	folder, name, _ := bytes.Cut(file, []byte("/"))
	if hasPrefix(folder, "v3@v3.") {
		return hasPrefix(name, "raft") || hasPrefix(name, "log") || string(name) == "node.go" || string(name) == "retry_interceptor.go"
	}
	return etcdCallers[string(folder)] || etcdCallers[string(file)] || hasPrefix(folder, "bbolt@")
}

// mayRunEtcd reports whether a program in the journal is etcd or embeds it.
func (r *Reader) mayRunEtcd(program []byte) bool {
	return ContainsAny(program, "etcd", "k3s", "rke2", "k0s", "rancher") || bytes.Equal(program, r.hostProgram)
}

// isOtherComponent reports whether a line has a header that etcd never writes. Kubernetes distributions that embed etcd put the
// lines of all their components into one log.
func isOtherComponent(text []byte) bool {
	text = skipBlanks(text)
	if level, _ := cutKlogHeader(text); level != 0 {
		return true
	}
	if _, n := parseDateTime(text); n > 0 {
		text = skipBlanks(text[n:])
	}
	word, _ := cutWord(text)
	isLogfmt := hasPrefix(text, `time=`) || hasPrefix(text, "ts=") || hasPrefix(text, "level=") // logrus, slog and Prometheus
	// Log viewers also put etcd's own level in brackets. Such a line is etcd's only if something else in it says so.
	isBracketed := len(word) > 2 && word[0] == '[' && parseLevel(word[1:len(word)-1]) != 0
	isEtcd := isBracketed && (namesEtcdSource(text) || ContainsAny(text, "local-member-id", "failed to purge wal", "failed to purge snap", ":2380: bind"))
	isTerminalLogrus := len(word) > 5 && word[4] == '[' && parseLevel(word[:4]) != 0 // INFO[0012]
	return isLogfmt || isBracketed && !isEtcd || isTerminalLogrus || hasPrefix(text, "Trace[")
}

// cutKlogHeader parses a header of klog or glog, such as "I1218 16:06:05.000001". The level is 0 if there is none.
func cutKlogHeader(b []byte) (level byte, rest []byte) {
	if len(b) < 14 || b[5] != ' ' || b[0] != 'I' && b[0] != 'W' && b[0] != 'E' && b[0] != 'F' {
		return 0, b
	}
	_, isDate := parseDigits(b[1:], 4)
	if _, _, n := parseClock(b[6:]); isDate && n > 0 {
		return b[0], b[6+n:]
	}
	return 0, b
}

// otherHeader matches Rancher's time and level, and nginx's level and process ID.
var otherHeader = regexp.MustCompile(`\d{4}/\d\d/\d\d \d\d:\d\d:\d\d \[[A-Z]|\] \d+#\d+: `)

var lowerCaseLevel = regexp.MustCompile(`\[(warn|warning|error)\] `)

// IsUnattributed reports whether a Foreign record may be a problem of etcd's, and so rules out an all-clear. Rancher
// logs errors all the time, so a level in capitals counts only if it is fatal.
func (rec *Record) IsUnattributed() bool {
	return rec.Bracketed && (rec.Fatal() || lowerCaseLevel.Match(rec.text)) && !otherHeader.Match(rec.text)
}

// keepIfAboutEtcd reports whether to keep a record. If another component wrote it, the record is marked as Foreign, and
// is kept only if it reports a problem with etcd, or may be etcd's own. text is the line without its prefix.
func (r *Reader) keepIfAboutEtcd(rec *Record, text []byte) bool {
	if r.isDgraph || !isOtherComponent(text) || looksLikeRaft(rec.Message) {
		return true
	}
	rec.Foreign = true
	isOfK3s := ContainsAny(text, "of the etcd cluster", "local etcd status", "for etcd server", "test etcd conn", "test data store",
		"Alarm on etcd", "temporary etcd", "defragment etcd")
	isAboutEtcd := isOfK3s || ContainsAny(text, "etcdserver: ", "mvcc: ") || !rec.BelowWarning() && ContainsAny(text, "etcd cluster", "etcd member", "start etcd")
	text = skipBlanks(text)
	_, n := parseDateTime(text)
	rec.Bracketed = hasPrefix(skipBlanks(text[n:]), "[") && (!isAboutEtcd || !otherHeader.Match(rec.text))
	isKnown := rec.Bracketed && r.IsEtcdPhrase != nil && r.IsEtcdPhrase(rec.Message)
	return isAboutEtcd || isKnown || rec.Bracketed && !otherHeader.Match(rec.text)
}
