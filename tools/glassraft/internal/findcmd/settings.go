package findcmd

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/find"
	"glassraft/core/say/english"
	"glassraft/core/script"
	"glassraft/tools/glassraft/internal/cli"
)

// This file applies -config, and refuses the settings that can have no effect on the runs.

// resumesSearchUpTo reports whether -resume continues a search that the given release or an earlier one has begun.
func (f *findCommand) resumesSearchUpTo(last script.Meanings) bool {
	if !f.resume {
		return false
	}
	list, err := readResults(f.saveFile)
	if err != nil {
		return false // newCheckpointer reports it, unless there is no file yet.
	}
	m, _ := script.ParseMeanings(list[0].Meanings) // readResults has checked them.
	return m.UpTo(last)
}

// applyConfig applies -config to the world. If resumesOld is set, it changes only the config line, as releases up to 1.8
// did, because a search must continue with the runs that it began with.
func (f *findCommand) applyConfig(isOnEtcd, resumesOld bool) error {
	o, err := f.override(f.world.Config, isOnEtcd && !resumesOld)
	if err != nil {
		return err
	}
	begin := slices.Clone(f.world.Begin)
	for i, e := range begin {
		begin[i] = o.Event(e)
	}
	f.world.Config = o.After
	switch {
	case !resumesOld:
		f.world.Begin = begin
	case fmt.Sprint(begin) != fmt.Sprint(f.world.Begin):
		fmt.Fprintf(f.stderr, "note: an earlier release began this search, in which add-nodes and link in %s override -config; "+
			"to apply -config to them, start a search with a new file\n", f.from)
	}
	return nil
}

// override returns what -config does to a configuration. isOnEtcd says whether its script starts from etcd's settings.
func (f *findCommand) override(config core.Config, isOnEtcd bool) (o script.Override, err error) {
	o = script.Override{Before: config, Settings: strings.Fields(f.config)}
	if isOnEtcd && !slices.Contains(o.Settings, core.Etcd) {
		o.Settings = core.ExpandSettings(o.Settings)
	}
	if o.After, err = withSettings(config, strings.Join(o.Settings, " ")); err != nil {
		return o, cli.UsageError("-config %q: %v", f.config, err)
	}
	return o, nil
}

// withSettings returns config with the name=value pairs in settings applied.
func withSettings(config core.Config, settings string) (core.Config, error) {
	replaced := map[string]bool{}
	for _, each := range strings.Fields(settings) {
		name, _, _ := strings.Cut(each, "=")
		replaced[name] = true
	}
	for _, each := range strings.Fields(config.String()) {
		if name, _, _ := strings.Cut(each, "="); !replaced[name] {
			settings += " " + each
		}
	}
	file, err := script.Parse("glassraft 1\nconfig " + settings + "\n")
	if err != nil {
		return config, errors.New(strings.TrimPrefix(errors.Unwrap(err).Error(), "config: "))
	}
	return file.Config, nil
}

// checkSettingsApply returns an error if a flag can have no effect on the runs. nodes is the value of -nodes.
func (f *findCommand) checkSettingsApply(nodes int) error {
	isSet := func(name string) bool { return slices.Contains(f.world.Fixed, name) }
	switch {
	case isSet("seed") && f.from != "":
		return cli.UsageError("-config seed has no effect with -from; remove it, and set the seed in the config line of %s", f.from)
	case isSet("seed") && f.exhaustive.depth == 0:
		return cli.UsageError("-config seed has no effect, because each run's number is its seed; remove it, and raise -runs to try more seeds")
	case f.from == "":
		return checkBreaksApply(f.world.Config.Options)
	}
	var start *core.Cluster
	if err := f.world.Play(1, func(r *find.Run) bool { start = r.Cluster; return false }); err != nil {
		return cli.UsageError("%s can't be replayed with -config %q: %v; put those options in a script instead", f.from, f.config, err)
	}
	// A flag that repeats the script's number does have an effect: it stops the runs from adding more.
	const advice = "-%s %d has no effect with -from, because %s has %s; remove the flag, or change add-%[1]s in the script"
	if has := len(start.Nodes()); isSet("nodes") && nodes != has {
		return cli.UsageError(advice, "nodes", nodes, f.from, english.Count(has, "node"))
	}
	if has := len(start.Clients()); isSet("clients") && f.world.Clients != has && f.exhaustive.depth == 0 {
		return cli.UsageError(advice, "clients", f.world.Clients, f.from, english.Count(has, "client"))
	}
	for setting := range strings.FieldsSeq(f.config) {
		reachesSomeNode := slices.ContainsFunc(start.Nodes(), func(n *core.Node) bool { return agrees(n.Options(), setting) })
		if len(start.Nodes()) > 0 && !reachesSomeNode {
			return cli.UsageError("-config %s has no effect, because a command in %s, such as with or restart, changes it on every node; "+
				"remove the setting, or change that command", setting, f.from)
		}
	}
	var options []core.Options
	for _, n := range start.Nodes() {
		options = append(options, n.Options())
	}
	return checkBreaksApply(options...)
}

// checkBreaksApply returns an error if every node has a break or without that another option cancels.
func checkBreaksApply(nodes ...core.Options) error {
	if len(nodes) == 0 || slices.ContainsFunc(nodes, func(o core.Options) bool { return o.IdleBreak() == "" }) {
		return nil
	}
	return cli.UsageError("%s; remove one of the two", nodes[0].IdleBreak())
}

// agrees reports whether o has a setting's value, or the setting isn't a node's option.
func agrees(o core.Options, setting string) bool {
	name, value, _ := strings.Cut(setting, "=")
	changed := o
	return changed.SetOption(name, value) != nil || changed == o
}
