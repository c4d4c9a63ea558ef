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

// continuesOnEtcd reports whether a command that continues the script, such as one in a try, starts from etcd's settings.
// Up to release 1.8, none did.
func (f *File) continuesOnEtcd() bool { return f.StartsFromEtcd && !f.Meanings.UpTo(Meanings18) }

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

// withEtcdSettings rewrites a command of a script that starts from etcd's settings. It adds those settings to a command
// that would otherwise use the defaults, and adds election-tick-top to one that names only election-tick.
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
	return verb == core.KindAddNodes.String() || verb == core.KindRestart.String() || verb == core.KindSetOptions.String()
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
	if link.LatencyMin <= link.LatencyMax {
		return missing
	}
	// The minimum latency is above the maximum. If the user set only one of them, adjust the other, which came from etcd's
	// settings. A minimum drops to the user's maximum. A maximum rises to Glassraft's default, or to the user's minimum if
	// that is higher.
	for i, setting := range missing {
		switch name, _, _ := strings.Cut(setting, "="); name {
		case "latency-min-us":
			missing[i] = fmt.Sprintf("%s=%d", name, link.LatencyMax)
		case "latency-max-us":
			missing[i] = fmt.Sprintf("%s=%d", name, max(link.LatencyMin, core.BaseConfig().Link.LatencyMax))
		}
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
