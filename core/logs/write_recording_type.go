package logs

import (
	"slices"
	"strings"
	"unicode"

	"glassraft/core/internal/english"
	"glassraft/core/logs/recording"
)

// typeset prepares the text of a passage for the page. The names keep their small letters.
func typeset(p *recording.Passage, names []string) {
	switch p.Kind {
	case recording.Section:
	case recording.Incident: // The page shows the time in a column of its own.
		title := strings.TrimPrefix(p.Text, p.When+" ")
		if word, _, _ := strings.Cut(title, " "); strings.TrimFunc(word, unicode.IsLetter) == "" && !slices.Contains(names, word) {
			p.Text = strings.TrimSuffix(p.Text, title) + english.Capitalise(title)
		}
	default:
		p.Text = markCode(p.Text)
	}
}

// withoutDomain returns host names without their domain, if all have the same. A picture has little room for a name.
func withoutDomain(names []string) []string {
	short, shared := make([]string, len(names)), ""
	for i, name := range names {
		host, domain, _ := strings.Cut(name, ".")
		if host == "" || !strings.ContainsFunc(domain, unicode.IsLetter) || i > 0 && domain != shared {
			return names
		}
		short[i], shared = host, domain
	}
	return short
}

// The programs that advice names, and the words that can follow them in a command. Any other word is prose again.
var (
	programNames = strings.Fields(`etcdctl etcdutl kubectl kubeadm crictl docker journalctl systemctl dmesg openssl curl chronyc timedatectl
		iostat fio df ss nc dig getent nslookup chown chmod ulimit`)
	commandWords = strings.Fields(`member list add remove promote update endpoint health status hashkv alarm disarm snapshot save restore defrag
		compact compaction move-leader check perf logs describe get pod pods events inspect restart x509 s_client verify tracking hosts
		certs renew check-expiration`)
)

// markCode puts the commands, flags and metrics of a sentence between backticks, so that the page sets them in code type.
func markCode(text string) string {
	parts := strings.Split(text, "`")
	for i := 0; i < len(parts); i += 2 { // The odd parts are between backticks already.
		words := strings.Split(parts[i], " ")
		for first := 0; first < len(words); first++ {
			if n := codeLength(words[first:]); n > 0 {
				last := first + n - 1
				bare := strings.TrimLeft(words[first], "(")
				words[first] = strings.TrimSuffix(words[first], bare) + "`" + bare
				bare = strings.TrimRight(words[last], closingMarks)
				words[last] = bare + "`" + words[last][len(bare):]
				first = last
			}
		}
		parts[i] = strings.Join(words, " ")
	}
	return strings.Join(parts, "`")
}

// closingMarks are the punctuation marks that can follow a word.
const closingMarks = ".,:;)"

// codeLength returns how many of the first words are one piece of code.
func codeLength(words []string) int {
	bare := func(i int) string { return strings.TrimRight(strings.TrimLeft(words[i], "("), closingMarks) }
	if first := bare(0); !slices.Contains(programNames, first) {
		if len(first) > 2 && strings.HasPrefix(first, "--") || strings.HasPrefix(strings.ToLower(first), "etcd_") {
			return 1
		}
		return 0
	}
	n := 1
	for ; n < len(words) && strings.HasSuffix(words[n-1], bare(n-1)) && !strings.HasPrefix(words[n], "("); n++ {
		word := bare(n)
		isValue := slices.Contains([]string{"-u", "-n", "-w", "-l", "--since"}, words[n-1]) || strings.Count(strings.Join(words[:n], ""), `"`)%2 == 1
		isPlaceholder := len(word) > 1 && word == strings.ToUpper(word)
		if word == "" || !isValue && !isPlaceholder && word[0] != '-' && !strings.ContainsAny(word, "/=.>") && !slices.Contains(commandWords, word) {
			break
		}
	}
	return n
}
