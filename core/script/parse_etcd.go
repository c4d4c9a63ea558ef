package script

import (
	"fmt"
	"slices"
	"strings"

	"glassraft/core"
)

// This file implements "config etcd". The parser writes etcd's settings into the configuration, and into each command
// that would otherwise start from core.BaseConfig.

// OnEtcd parses the text of f again, as if its config line had the word etcd.
func (f *File) OnEtcd() (*File, error) {
	p := newFileParser(f.Text(), f.encoding)
	p.file.Meanings, p.file.StartsFromEtcd = f.Meanings, true
	p.configureEtcd()
	if err := p.parseLines(); err != nil {
		return nil, err
	}
	return p.file, nil
}

// configureEtcd gives etcd's values to the settings that no config line has named, if the script is on etcd's settings.
func (p *fileParser) configureEtcd() {
	if !p.file.StartsFromEtcd {
		return
	}
	for _, setting := range missingEtcdSettings(p.settings, core.ConfigNames()) {
		name, value, _ := strings.Cut(setting, "=")
		_ = p.file.Config.SetOption(name, value) // etcd's settings are valid.
	}
}

// withEtcdSettings returns a command of a script that is on etcd's settings, with those that the command needs.
func (p parser) withEtcdSettings(v Verb, line string) string {
	words := splitWords(line)
	switch addsNodes := v.Name == core.KindAddNodes.String(); {
	case v.Name == core.KindSetLink.String():
		words = append(words, missingEtcdSettings(words, core.LinkOptionNames())...)
	case addsNodes && p.addNodesIgnoresConfig() && namesAny(words, core.OptionNames()...):
		words = append(words, missingEtcdSettings(words, core.OptionNames())...)
	case setsNodeOptions(v.Name):
		words = core.ExpandSettings(words)
	default:
		return line
	}
	return strings.Join(words, " ")
}

// setsNodeOptions reports whether a verb takes node options.
func setsNodeOptions(verb string) bool {
	return verb == core.KindAddNodes.String()
}

// missingEtcdSettings returns those of etcd's settings that have a legal name, and that the words don't set themselves.
func missingEtcdSettings(words, legal []string) (missing []string) {
	var link core.Link
	for _, setting := range core.ExpandSettings(append(slices.Clone(words), core.Etcd)) {
		name, value, _ := strings.Cut(setting, "=")
		_ = link.SetOption(name, value) // Most settings aren't a link's.
		if slices.Contains(legal, name) && !namesAny(words, name) {
			missing = append(missing, setting)
		}
	}
	// If the script's shortest latency is beyond a local network's longest, it keeps the longest that it had.
	longest := slices.IndexFunc(missing, func(setting string) bool { return strings.HasPrefix(setting, "latency-max-us=") })
	if longest >= 0 && link.LatencyMin > link.LatencyMax {
		missing[longest] = fmt.Sprintf("latency-max-us=%d", core.BaseConfig().Link.LatencyMax)
	}
	return missing
}

// namesAny reports whether one of the words sets one of the options.
func namesAny(words []string, options ...string) bool {
	return slices.ContainsFunc(words, func(word string) bool {
		name, _, _ := strings.Cut(word, "=")
		return slices.Contains(options, name)
	})
}
