package script

import (
	"fmt"
	"slices"
	"strings"

	"glassraft/core"
)

// This file writes a script that starts from etcd's settings, so that the parser's additions (parse_etcd.go) change
// nothing when it is read back.

// EtcdConfig returns the configuration of a script with the line "config etcd".
func EtcdConfig() core.Config {
	c := core.BaseConfig()
	for _, setting := range core.ExpandSettings([]string{core.Etcd}) {
		name, value, _ := strings.Cut(setting, "=")
		_ = c.SetOption(name, value) // etcd's settings are valid.
	}
	return c
}

// ResemblesEtcd reports whether options seem to have started from etcd's. A run doesn't record that, so this looks for
// two of the three settings of etcd that people rarely choose themselves.
func ResemblesEtcd(o core.Options) bool {
	hasInflight := o.MaxInflightMsgs == EtcdConfig().Options.MaxInflightMsgs
	return o.EtcdLimits && o.InitialElectionTickAdvance || hasInflight && (o.EtcdLimits || o.InitialElectionTickAdvance)
}

// ChangesFromEtcd returns the seed, and the settings that turn etcd's configuration into c.
func ChangesFromEtcd(c core.Config) []string {
	etcd := EtcdConfig()
	etcds := strings.Fields(etcd.Options.String())
	isEtcds := func(setting string) bool { return slices.Contains(etcds, setting) }
	options := slices.DeleteFunc(strings.Fields(c.Options.ChangesFrom(etcd.Options).String()), isEtcds)

	base, rest := core.BaseConfig(), c
	rest.Options, rest.Link.LatencyMin, rest.Link.LatencyMax = base.Options, base.Link.LatencyMin, base.Link.LatencyMax
	settings := strings.Fields(rest.String())
	if !slices.Equal(latencies(c.Link), latencies(etcd.Link)) {
		settings = append(settings, latencies(c.Link)...)
	}
	return slices.Concat(settings, options, missingTop(options, c.Options))
}

// withOwnSettings returns a command with its own values for the settings that withEtcdSettings would otherwise add.
func (f *File) withOwnSettings(command string) string {
	words := strings.Fields(command)
	var own []string
	addNodesIgnoresConfig := f.markLine != 0 && f.Meanings.UpTo(Meanings17)
	switch verb, _ := firstWord(command); {
	case verb == core.KindSetLink.String():
		own = latencies(core.BaseConfig().Link)
	case verb == core.KindAddNodes.String() && addNodesIgnoresConfig && namesAny(words, core.OptionNames()...):
		own = strings.Fields(core.BaseConfig().Options.ChangesFrom(EtcdConfig().Options).String())
	case setsNodeOptions(verb):
		own = missingTop(words, f.Config.Options)
	}
	for _, setting := range own {
		if name, _, _ := strings.Cut(setting, "="); !namesAny(words, name) {
			command += " " + setting
		}
	}
	return command
}

func latencies(l core.Link) []string {
	return []string{fmt.Sprintf("latency-min-us=%d", l.LatencyMin), fmt.Sprintf("latency-max-us=%d", l.LatencyMax)}
}

// missingTop returns the election-tick-top of o as a setting, if the words name only election-tick.
func missingTop(words []string, o core.Options) []string {
	if !namesAny(words, "election-tick") || namesAny(words, "election-tick-top") {
		return nil
	}
	return []string{fmt.Sprintf("election-tick-top=%d", o.ElectionTickTop)}
}
