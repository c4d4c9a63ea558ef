package site

import (
	_ "embed"
	"fmt"
	"strings"
)

// scriptsText describes etcd/raft's scripts. Its first lines explain the format.
//
//go:embed scripts.txt
var scriptsText string

// scriptInfo is an entry of scripts.txt: a script's name, its group and its description.
type scriptInfo struct{ name, group, text string }

// parseScriptInfo parses a text in the format of scripts.txt.
func parseScriptInfo(text string) ([]scriptInfo, error) {
	var list []scriptInfo
	group := ""
	for paragraph := range strings.SplitSeq(strings.TrimSpace(text), "\n\n") {
		first, rest, _ := strings.Cut(paragraph, "\n")
		groupName, isGroup := strings.CutPrefix(first, "group ")
		switch {
		case strings.HasPrefix(first, "#"):
		case isGroup && rest == "":
			group = groupName
		case isGroup || group == "" || rest == "" || strings.Contains(first, " "):
			return nil, fmt.Errorf("site: scripts.txt: %q is neither a group nor a script with its paragraph", first)
		default:
			list = append(list, scriptInfo{first, group, strings.Join(strings.Fields(rest), " ")})
		}
	}
	return list, nil
}
