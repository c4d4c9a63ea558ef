package navigation

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/session"
)

// newClusterFields returns the options of a new run: those with a visible effect, and one line for all others.
func (m *Model) newClusterFields() []action.Field {
	return []action.Field{
		{Name: "nodes", Label: "Voters", Kind: action.NumberField, Default: action.Fixed("5"), Hint: say.Fill("1 to {most}", core.NodesMax)},
		{Name: "learners", Label: "Learners", Kind: action.NumberField, Default: action.Fixed("0")},
		{
			Name:    "seed",
			Label:   "Seed",
			Kind:    action.NumberField,
			Default: func() string { return fmt.Sprint(m.session.History().Config().Seed) },
			Hint:    "A different number gives a different run",
		},
		m.optionCheckbox("async-storage-writes", "Asynchronous storage writes", func(c core.Config) bool { return c.Options.AsyncStorageWrites }),
		m.optionCheckbox("prevote", "PreVote", func(c core.Config) bool { return c.Options.PreVote }),
		m.optionCheckbox("checkquorum", "CheckQuorum", func(c core.Config) bool { return c.Options.CheckQuorum }),
		{
			Name: "read-only", Label: "Reads", Kind: action.SelectField,
			Options: action.FixedOptions("safe", say.Text("ask a majority (ReadIndex)"), "lease-based", say.Text("trust the leader's lease")),
		},
		m.optionCheckbox("step-down-on-removal", "Step down when removed", func(c core.Config) bool { return c.Options.StepDownOnRemoval }),
		{Name: "inflight", Label: "Messages in flight to a follower", Kind: action.NumberField, Hint: "In scripts: inflight. Empty: the default"},
		{Name: "max-size-per-msg", Label: "Bytes in one message", Kind: action.NumberField, Hint: "In scripts: max-size-per-msg. Empty: the default"},
		{Name: "without", Label: "Switch off a rule", Kind: action.SelectField, Options: ruleOptions},
		{Name: "more", Label: "More options", CatchAll: true, Hint: "As in scripts: election-tick=100 loss=5%"},
	}
}

// ruleOptions offers each rule of Raft, after none.
func ruleOptions() []action.Option {
	options := []action.Option{{Value: core.Rules(0).String(), Label: "none"}}
	for _, r := range core.AllRules() {
		options = append(options, action.Option{Value: r.String(), Label: r.Title()})
	}
	return options
}

// newCluster starts the cluster that the form describes.
func (m *Model) newCluster(v action.Values) error {
	voters, err := strconv.Atoi(strings.TrimSpace(v["nodes"]))
	if err != nil || voters < 1 || voters > core.NodesMax {
		return action.FieldError("nodes", "{value} (legal: {least} to {most})", action.Quote(v["nodes"]), 1, core.NodesMax)
	}
	learners, err := strconv.Atoi(strings.TrimSpace(v["learners"]))
	if err != nil || learners < 0 || voters+learners > core.NodesMax {
		return action.FieldError("learners", "{value} (legal: {least} to {most})", action.Quote(v["learners"]), 0, core.NodesMax-voters)
	}
	config, err := m.parseConfig(v)
	if err != nil {
		return err
	}
	nodes := session.Voters(voters)
	nodes.Count += learners
	for i := range learners {
		nodes.Learners = append(nodes.Learners, core.NodeID(voters+i+1))
	}
	return m.session.NewCluster(config, nodes)
}

// parseConfig returns the configuration that the form describes.
func (m *Model) parseConfig(v action.Values) (core.Config, error) {
	config := core.Defaults()
	options, err := action.ParseAssignments(v["more"])
	if err != nil {
		return config, err
	}
	fields := m.newClusterFields()
	for _, f := range fields[2 : len(fields)-1] {
		value := strings.TrimSpace(v[f.Name])
		if f.Kind == action.CheckboxField {
			value = strconv.FormatBool(value == "true")
		}
		if options[f.Name] == "" {
			options[f.Name] = value
		}
	}
	for _, name := range slices.Sorted(maps.Keys(options)) {
		if options[name] == "" {
			continue
		}
		if err := config.SetOption(name, options[name]); err != nil {
			return config, err
		}
	}
	return config, config.Validate()
}

// optionCheckbox returns a field for a boolean option. Its default is that of the current run.
func (m *Model) optionCheckbox(name string, label say.Text, on func(core.Config) bool) action.Field {
	return action.Field{Name: name, Label: label, Kind: action.CheckboxField, Default: func() string {
		if on(m.session.History().Config()) {
			return "true"
		}
		return ""
	}}
}
