package core

import (
	"slices"
	"strconv"
	"strings"
)

// This file defines the names that settings have in scripts. An option that also exists in
// etcd/raft's interaction tests has the same name as there.

var optionSettings = settings[Options]{
	intSetting("election-tick", func(o *Options) *int { return &o.ElectionTick }),
	intSetting("election-tick-top", func(o *Options) *int { return &o.ElectionTickTop }),
	intSetting("heartbeat-tick", func(o *Options) *int { return &o.HeartbeatTick }),
	boolSetting("prevote", func(o *Options) *bool { return &o.PreVote }),
	boolSetting("checkquorum", func(o *Options) *bool { return &o.CheckQuorum }),
	newSetting("read-only", strings.Join(readOnlyNames[:], ", "), func(o *Options) *bool { return &o.LeaseReads },
		func(lease bool) string {
			if lease {
				return readOnlyNames[1]
			}
			return readOnlyNames[0]
		},
		func(s string) (bool, error) {
			i := slices.Index(readOnlyNames[:], s)
			if i < 0 {
				return false, ErrMalformed
			}
			return i == 1, nil
		}),
	boolSetting("disable-proposal-forwarding", func(o *Options) *bool { return &o.DisableProposalForwarding }),
	boolSetting("step-down-on-removal", func(o *Options) *bool { return &o.StepDownOnRemoval }),
	boolSetting("disable-conf-change-validation", func(o *Options) *bool { return &o.DisableConfChangeValidation }),
	boolSetting("async-storage-writes", func(o *Options) *bool { return &o.AsyncStorageWrites }),
	sizeSetting("max-size-per-msg", func(o *Options) *uint64 { return &o.MaxSizePerMsg }),
	intSetting("inflight", func(o *Options) *int { return &o.MaxInflightMsgs }),
	sizeSetting("inflight-bytes", func(o *Options) *uint64 { return &o.MaxInflightBytes }),
	sizeSetting("max-uncommitted-size", func(o *Options) *uint64 { return &o.MaxUncommittedEntriesSize }),
	sizeSetting("max-committed-size-per-ready", func(o *Options) *uint64 { return &o.MaxCommittedSizePerReady }),
	boolSetting("fresh-snapshots", func(o *Options) *bool { return &o.FreshSnapshots }),
	boolSetting("report-snapshots", func(o *Options) *bool { return &o.ReportSnapshots }),
	boolSetting("queue-responses", func(o *Options) *bool { return &o.QueueResponses }),
	boolSetting("durable-machine", func(o *Options) *bool { return &o.DurableMachine }),
	newSetting("break", breakNames(), func(o *Options) *Breaks { return &o.Breaks }, Breaks.String, ParseBreaks),
}

var readOnlyNames = [...]string{"safe", "lease-based"}

var linkSettings = settings[Link]{
	timeSetting("latency-min-us", func(l *Link) *Time { return &l.LatencyMin }),
	timeSetting("latency-max-us", func(l *Link) *Time { return &l.LatencyMax }),
	boolSetting("long-tail", func(l *Link) *bool { return &l.LongTail }),
	percentSetting("loss", func(l *Link) *Permille { return &l.Loss }),
	percentSetting("duplicate", func(l *Link) *Permille { return &l.Duplicate }),
	percentSetting("reorder", func(l *Link) *Permille { return &l.Reorder }),
}

var clientSettings = settings[ClientOptions]{
	intSetting("operations", func(o *ClientOptions) *int { return &o.Operations }),
	timeSetting("think-us", func(o *ClientOptions) *Time { return &o.Think }),
	timeSetting("timeout-us", func(o *ClientOptions) *Time { return &o.Timeout }),
	intSetting("attempts", func(o *ClientOptions) *int { return &o.Attempts }),
	intSetting("keys", func(o *ClientOptions) *int { return &o.Keys }),
	percentSetting("reads", func(o *ClientOptions) *Permille { return &o.Reads }),
}

// configSettings are the settings of Config, except for its seed, Link and Options.
var configSettings = settings[Config]{
	timeSetting("tick-us", func(c *Config) *Time { return &c.TickInterval }),
	timeSetting("write-min-us", func(c *Config) *Time { return &c.Disk.WriteMin }),
	timeSetting("write-max-us", func(c *Config) *Time { return &c.Disk.WriteMax }),
	timeSetting("apply-min-us", func(c *Config) *Time { return &c.Disk.ApplyMin }),
	timeSetting("apply-max-us", func(c *Config) *Time { return &c.Disk.ApplyMax }),
	newSetting("machine", strings.Join(machineNames[:], ", "), func(c *Config) *Machine { return &c.Machine }, Machine.String,
		func(s string) (Machine, error) { return parseEnum[Machine]("machine", s, machineNames[:]) }),
}

// seedSetting is separate because a seed is always written, even if it is the default.
var seedSetting = newSetting(seedName, "a whole number", func(c *Config) *uint64 { return &c.Seed },
	func(seed uint64) string { return strconv.FormatUint(seed, 10) },
	func(s string) (uint64, error) { return strconv.ParseUint(s, 10, 64) })

// OptionNames returns the names that Options.SetOption accepts.
func OptionNames() []string { return optionSettings.names() }

// SetOption sets an option by its name in scripts. It returns ErrConfig if the name is
// unknown or the value is invalid. Validate checks whether the options fit together.
func (o *Options) SetOption(name, value string) error { return optionSettings.set(o, name, value) }

// String returns the options that differ from BaseConfig as scripts write them, each
// after a space: " prevote=true inflight=1". SetOption can read them.
func (o Options) String() string { return optionSettings.differences(o, BaseConfig().Options) }

// LinkOptionNames returns the names that Link.SetOption accepts.
func LinkOptionNames() []string { return linkSettings.names() }

// SetOption sets a field by its name in scripts, like Options.SetOption.
func (l *Link) SetOption(name, value string) error { return linkSettings.set(l, name, value) }

// String returns the settings that differ from BaseConfig: " loss=5%".
func (l Link) String() string { return linkSettings.differences(l, BaseConfig().Link) }

// ClientOptionNames returns the names that ClientOptions.SetOption accepts.
func ClientOptionNames() []string { return clientSettings.names() }

// SetOption sets a field by its name in scripts, like Options.SetOption.
func (o *ClientOptions) SetOption(name, value string) error {
	return clientSettings.set(o, name, value)
}

// String returns the options that differ from BaseClient: " operations=10".
func (o ClientOptions) String() string { return clientSettings.differences(o, BaseClient()) }

// ConfigNames returns the names that Config.SetOption accepts, including those of its
// Link and Options.
func ConfigNames() []string {
	return slices.Concat([]string{seedName}, configSettings.names(), LinkOptionNames(), OptionNames())
}

const seedName = "seed"

// SetOption sets a field of the configuration, its Link or its Options by its name in
// scripts, like Options.SetOption.
func (c *Config) SetOption(name, value string) error {
	switch {
	case name == seedName:
		return seedSetting.set(c, value)
	case slices.Contains(configSettings.names(), name):
		return configSettings.set(c, name, value)
	case slices.Contains(LinkOptionNames(), name):
		return c.Link.SetOption(name, value)
	}
	return c.Options.SetOption(name, value)
}

// String returns the seed and the settings that differ from BaseConfig:
// " seed=1 loss=5%".
func (c Config) String() string {
	return " " + seedName + "=" + seedSetting.text(&c) + configSettings.differences(c, BaseConfig()) + c.Link.String() + c.Options.String()
}
