package logs

import (
	"slices"
	"strings"

	"glassraft/core/internal/english"
	"glassraft/core/logs/internal/record"
)

// etcdFilter removes what only fits etcd from the text of a report.
type etcdFilter struct{ program record.Program }

// etcdTools are signs of a sentence about etcd's commands, flags, metrics, releases or usual hosts.
var etcdTools = []string{
	"etcdctl", "etcdutl", "etcd_", "ETCD_", " --", "`--", "(--", "-u etcd", "etcd.io", "/etcd", "etcd.yaml", "etcd.service", "kubeadm", "kubectl", "Kubernetes",
	"etcd 2", "etcd 3", " 3.4 ", " 3.5 ", " 3.6 ", " 3.7 ", "2379", "2380", "etcd's documentation", "etcd's default",
}

// etcdProcedures are signs of advice that changes data or members. Each program has its own procedure for that.
var etcdProcedures = []string{
	"snapshot", "backup", "back up", "restore", "delet", "remov", "replace", "data folder", "member add", "defrag", "compact", "alarm", "quota", "wipe",
	"empty", "new cluster", "move ", "add it", "add the member", "learner", "promot", "downgrad", "upgrad", "metric", "flag", "pre-vote",
	"take out", "go back to", "peer url if", "release", "discovery", "member/", "process_open_fds",
}

func containsAnyOf(text string, phrases []string) bool {
	return slices.ContainsFunc(phrases, func(phrase string) bool { return strings.Contains(text, phrase) })
}

// sentences splits a text after each full stop outside code spans. The parts keep their trailing space.
func sentences(text string) (all []string) {
	from, inCode := 0, false
	for i := range len(text) {
		if text[i] == '`' {
			inCode = !inCode
		} else if !inCode && text[i] == ' ' && i > 0 && text[i-1] == '.' {
			all, from = append(all, text[from:i+1]), i+1
		}
	}
	return append(all, text[from:])
}

// mapProse changes the parts of a text that are outside code spans.
func mapProse(text string, change func(string) string) string {
	parts := strings.Split(text, "`")
	for i := 0; i < len(parts); i += 2 {
		parts[i] = change(parts[i])
	}
	return strings.Join(parts, "`")
}

// reword puts the program in etcd's place, names settings without etcd's flags, and changes the phrases that claim more than another
// program's raft lines can show.
func (f etcdFilter) reword(text string) string {
	pairs := []string{" --", " the setting ", " no etcd ", " nothing "}
	name := programs[record.PD].name
	if f.program.HasOwnServer() {
		name = "the program"
		pairs = append(pairs, "There was no trouble", "The raft lines show no trouble", "stopped suddenly", "stopped", ": its log ends without a word", "")
	}
	for _, end := range []string{" ", ".", ",", ":", "'s "} {
		pairs = append(pairs, " etcd"+end, " "+name+end)
	}
	reworded := mapProse(" "+text, strings.NewReplacer(pairs...).Replace)[1:]
	if strings.HasPrefix(reworded, "the ") && !strings.HasPrefix(text, "the ") {
		return english.Capitalise(reworded)
	}
	return reworded
}

// onlyFitsEtcd reports whether a sentence is about etcd's tools or, for a program with its own server, about etcd at all.
func (f etcdFilter) onlyFitsEtcd(sentence string) bool {
	if containsAnyOf(" "+sentence, etcdTools) {
		return true
	}
	return f.program.HasOwnServer() && slices.ContainsFunc(strings.Fields(sentence), func(word string) bool {
		return strings.EqualFold(strings.Trim(strings.TrimSuffix(word, "'s"), ".,:;()"), "etcd")
	})
}

// claims filters the sentences of claims. A sentence with a quotation from the logs is judged by the rest. If keepFirst is set, the
// very first sentence stays, because it is the verdict.
func (f etcdFilter) claims(all []Claim, keepFirst bool) (kept []Claim) {
	for i, c := range all {
		var text strings.Builder
		for j, sentence := range sentences(c.Text) {
			judged := sentence
			if len(c.Lines) > 0 {
				judged = ""
				mapProse(sentence, func(prose string) string { judged += prose; return prose })
			}
			if !f.onlyFitsEtcd(judged) || j == 0 && (keepFirst && i == 0 || len(c.Lines) > 0 && !containsAnyOf(" "+f.reword(judged), etcdTools)) {
				text.WriteString(f.reword(sentence))
			} else if j == 0 {
				break // The rest depends on this sentence.
			}
		}
		if c.Text = strings.TrimSpace(text.String()); c.Text != "" {
			kept = append(kept, c)
		}
	}
	return kept
}

// advice keeps each advice up to its first sentence that is about etcd or its procedures, without the link to etcd's documentation.
func (f etcdFilter) advice(all []Advice) (kept []Advice) {
	unfit := func(text string) bool {
		return f.onlyFitsEtcd(text) || containsAnyOf(strings.ToLower(text), etcdProcedures)
	}
	for _, a := range all {
		parts := sentences(a.Text)
		if end := slices.IndexFunc(parts, unfit); end == 0 {
			title, _, is := strings.Cut(parts[0], ": ")
			if !is || unfit(title) {
				continue
			}
			parts = []string{title + "."}
		} else if end > 0 {
			parts = parts[:end]
		}
		a.Text, a.Link = f.reword(strings.TrimSpace(strings.Join(parts, ""))), ""
		if !slices.ContainsFunc(kept, func(b Advice) bool { return a.Text == b.Text }) {
			kept = append(kept, a)
		}
	}
	return kept
}
