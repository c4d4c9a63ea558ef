package compare

import (
	"cmp"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/script"
)

// namedSettings lists the settings that have a name in prose. The others are quoted as a script writes them.
var namedSettings = []struct {
	names    []string // in scripts
	template say.Text // "" for a switch, whose value is its name, or "" if it is off
	value    func(core.Config) say.Text
}{
	{[]string{"prevote"}, "", func(c core.Config) say.Text { return when(c.Options.PreVote, "PreVote") }},
	{[]string{"read-only"}, "", func(c core.Config) say.Text { return when(c.Options.LeaseReads, "lease reads") }},
	{[]string{"checkquorum"}, "", func(c core.Config) say.Text { return when(c.Options.CheckQuorum, "CheckQuorum") }},
	{[]string{"election-tick", "election-tick-top"}, "with an election timeout of {time}", func(c core.Config) say.Text {
		shortest, longest := c.Options.ElectionTick, c.Options.ElectionTickTop
		if longest == 2*shortest-1 {
			longest = shortest
		}
		return timeRange(core.Time(shortest)*c.TickInterval, core.Time(longest)*c.TickInterval)
	}},
	{[]string{"heartbeat-tick"}, "with a heartbeat every {time}", func(c core.Config) say.Text {
		interval := core.Time(c.Options.HeartbeatTick) * c.TickInterval
		return timeRange(interval, interval)
	}},
	{[]string{"latency-min-us", "latency-max-us"}, "with a network delay of {time}", func(c core.Config) say.Text {
		return timeRange(c.Link.LatencyMin, c.Link.LatencyMax)
	}},
	{[]string{"write-min-us", "write-max-us"}, "with disk writes of {time}", func(c core.Config) say.Text {
		return timeRange(c.Disk.WriteMin, c.Disk.WriteMax)
	}},
}

// unnamedSettings returns the names of the other settings, except for the seed, which both sides share.
func unnamedSettings() []string {
	named := []string{"seed"}
	for _, s := range namedSettings {
		named = append(named, s.names...)
	}
	return slices.DeleteFunc(slices.Clone(core.ConfigNames()), func(name string) bool { return slices.Contains(named, name) })
}

// SettingsOfA returns a sentence with the size and the settings of the cluster with which script A starts. If it has
// etcd's settings, the sentence names them, and lists only the options that differ.
func SettingsOfA(a *script.File) say.Text {
	config := StartingConfig(a)
	var list, others []say.Text
	if nodes := Nodes(a); nodes > 0 {
		list = append(list, say.Fill("with {what}", sizeInWords(nodes)))
	}
	isOnEtcd, etcd, settings := hasEtcdSettings(a), script.EtcdConfig(), strings.Fields(config.String())
	if isOnEtcd {
		list, settings = append(list, say.Text("with etcd’s Raft settings")), script.ChangesFromEtcd(config)
	}
	for _, s := range namedSettings {
		isInEffect := s.names[0] != "write-min-us" || config.Options.WritesTakeTime()
		isPreset := isOnEtcd && slices.Contains(core.OptionNames(), s.names[0])
		switch value := s.value(config); {
		case !isInEffect, isPreset && value == s.value(etcd):
		case isPreset && value == "":
			list = append(list, say.Fill("without {what}", s.value(etcd)))
		case value != "":
			list = append(list, say.Fill(cmp.Or(s.template, "with {what}"), value))
		}
	}
	for _, name := range unnamedSettings() {
		if setting := written(settings, name); setting != "" {
			others = append(others, setting)
		}
	}
	if len(others) > 0 {
		list = append(list, say.Fill("with {what}", say.List(others)))
	}
	return say.Fill("Side A runs {settings}.", say.List(list))
}

func settingDifferences(configs [2]core.Config) (list []difference) {
	for _, s := range namedSettings {
		switch a, b := s.value(configs[A]), s.value(configs[B]); {
		case a == b:
		case s.template == "":
			list = append(list, either(a, b))
		default:
			list = append(list, changed(s.template, a, b))
		}
	}
	for _, name := range unnamedSettings() {
		if a, b := written(strings.Fields(configs[A].String()), name), written(strings.Fields(configs[B].String()), name); a != b {
			list = append(list, either(a, b))
		}
	}
	return list
}

// written quotes the setting with the given name, or returns "" if the list doesn't have it.
func written(settings []string, name string) say.Text {
	for _, setting := range settings {
		if strings.HasPrefix(setting, name+"=") {
			return quoted([]string{setting})
		}
	}
	return ""
}

func when(isOn bool, name say.Text) say.Text {
	if isOn {
		return name
	}
	return ""
}

func timeRange(least, most core.Time) say.Text {
	if least == most {
		return say.Fill("{time} ms", milliseconds(least))
	}
	return say.Fill("{shortest} to {longest} ms", milliseconds(least), milliseconds(most))
}
