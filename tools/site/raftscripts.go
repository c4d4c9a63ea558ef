package site

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"glassraft/tools/site/internal/dist"
	"glassraft/web"
)

// etcd/raft's interaction scripts are in the testdata of its module. The build copies them from the module cache. That way they
// always match the library version that the page runs, and this repository needs no copy of them.
const (
	raftModule   = "go.etcd.io/raft/v3"
	scriptSuffix = ".txt"
)

// raftScripts returns the scripts and their index, in the order of scripts.txt. Scripts that are missing there come
// last, without a group.
func raftScripts(ctx context.Context, root string) ([]dist.Asset, error) {
	out, err := goCommand(ctx, root, "list", "-m", "-f", "{{.Dir}}", raftModule)
	if err != nil {
		return nil, err
	}
	files, err := filepath.Glob(filepath.Join(strings.TrimSpace(string(out)), "testdata", "*"+scriptSuffix))
	if err != nil {
		return nil, fmt.Errorf("site: %w", err)
	}
	if len(files) == 0 {
		return nil, errors.New("site: " + raftModule + " has no scripts in testdata")
	}
	infos, err := parseScriptInfo(scriptsText)
	if err != nil {
		return nil, err
	}
	position := func(name string) int {
		if i := slices.IndexFunc(infos, func(info scriptInfo) bool { return info.name == name }); i >= 0 {
			return i
		}
		return len(infos)
	}
	slices.SortFunc(files, func(a, b string) int {
		return cmp.Or(cmp.Compare(position(scriptName(a)), position(scriptName(b))), strings.Compare(a, b))
	})
	var assets []dist.Asset
	var index []web.Script
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			return nil, fmt.Errorf("site: %w", err)
		}
		script := dist.Hashed(web.ScriptsFolder+filepath.Base(file), text)
		name := scriptName(file)
		row := web.Script{Name: name, File: script.Name, Title: scriptTitle(name, string(text))}
		if i := position(name); i < len(infos) {
			row.Group, row.About = infos[i].group, infos[i].text
		}
		assets = append(assets, script)
		index = append(index, row)
	}
	text, err := json.MarshalIndent(index, "", "  ")
	if err != nil {
		return nil, fmt.Errorf("site: %w", err)
	}
	return append(assets, dist.Hashed(web.ScriptsIndex, append(text, '\n'))), nil
}

// scriptName returns the name of a script's file without its suffix.
func scriptName(file string) string { return strings.TrimSuffix(filepath.Base(file), scriptSuffix) }

// sentenceEnd matches a full stop at the end of a sentence, but not that of "i.e.".
var sentenceEnd = regexp.MustCompile(`\.( [A-Z]|$)`)

// scriptTitle returns the first sentence of a script's first comment, without its full stop. It skips comments that only
// say that the output of boilerplate is turned off. If there is no comment, it returns the script's name.
func scriptTitle(name, text string) string {
	for paragraph := range strings.SplitSeq(text, "\n\n") {
		sentence := firstComment(paragraph)
		if end := sentenceEnd.FindStringIndex(sentence); end != nil {
			sentence = sentence[:end[0]]
		}
		if sentence != "" && !strings.Contains(sentence, "boilerplate") {
			return sentence
		}
	}
	return name
}

// firstComment returns a text's first comment, up to an empty line, with its lines joined. A word that is hyphenated at the
// end of a line stays one word, with the hyphen.
func firstComment(text string) string {
	var comment strings.Builder
	for line := range strings.Lines(text) {
		words, _ := strings.CutPrefix(line, "#")
		words = strings.TrimSpace(words)
		isComment := strings.HasPrefix(line, "#") && words != ""
		switch {
		case !isComment && comment.Len() > 0:
			return comment.String()
		case !isComment:
			continue
		case comment.Len() > 0 && !strings.HasSuffix(comment.String(), "-"):
			comment.WriteByte(' ')
		}
		comment.WriteString(words)
	}
	return comment.String()
}
