package app

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"glassraft/core"
)

// Creating, saving and sharing runs.
var runActions = []Action{
	{
		ID: "new3", Label: "New cluster of 3", Menu: "Run", Help: "Start over with three nodes",
		do: func(m *Model, _ string) error { return m.reset(m.Config(), firstEvents(3)) },
	},
	{
		ID: "new5", Label: "New cluster of 5", Menu: "Run", Help: "Start over with five nodes",
		do: func(m *Model, _ string) error { return m.reset(m.Config(), firstEvents(5)) },
	},
	{
		ID: "new", Label: "New cluster …", Key: "n", Menu: "Run", Help: "Start over with other options, another seed or more nodes",
		Fields: newFields,
		do:     func(m *Model, _ string) error { return m.newRun(m.Dialog.Values) },
	},
	{
		ID: "share", Label: "Share", Where: WhereBar, Key: "s", Help: "Copy a link to this lesson, or to this event of the run",
		do: (*Model).share,
	},
	{
		ID: "share-way", Help: "Share it this way",
		do: (*Model).shareWay,
	},
	{
		ID: "save-lesson", Label: "Save the lesson", Help: "Save the lesson as a file that this page can open",
		Enabled: hasLesson,
		do:      (*Model).saveLesson,
	},
	{
		ID: "open", Label: "Open a file …", Key: "o", Menu: "Run", Help: "Open a saved run, a script, or the logs of an etcd cluster; you can also drop the files on the page",
		do: func(m *Model, _ string) error { m.send(OpenFile{}); return nil },
	},
	{
		ID: "save", Label: "Save the run", Menu: "Run", Help: "Save the run and all its branches as a file",
		do: func(m *Model, _ string) error {
			m.send(Download{Name: "run.graft", Type: "application/octet-stream", Bytes: m.Saved()})
			return nil
		},
	},
	{
		ID: "save-script", Label: "Save as a script", Menu: "Run", Help: "Save the events up to here as a script for the command line",
		do: func(m *Model, _ string) error {
			m.send(Download{Name: "run.txt", Type: "text/plain", Bytes: []byte(m.Script() + m.outcome())})
			return nil
		},
	},
	exported("trace", "Save the trace (lines of JSON)", "Every event up to here, and what it did", "run.ndjson", "application/x-ndjson"),
	exported("shiviz", "Save for ShiViz", "The run as a log with vector clocks, for ShiViz", "run.shiviz.txt", "text/plain"),
	exported("tla", "Save the TLA+ trace", "The library's own trace, for the checker of etcd/raft's TLA+ specification", "run.tla.ndjson", "application/x-ndjson"),
	exported("history", "Save the clients' history", "All requests and their replies, as an HTML page by Porcupine", "history.html", "text/html"),
	{
		ID: "mend", Label: "Fix the driver", Menu: "Run", Help: "Replay the events up to here with the driver's bug fixed",
		Enabled:  func(m *Model) bool { return len(m.DriverBreaks()) > 0 },
		Commands: commandOf("again"),
	},
	handout("svg"), handout("png"),
	{
		ID: "picture-svg", Label: "Picture of the stage (SVG)", Menu: "Run", Help: "Save the nodes as an SVG picture",
		do: func(m *Model, _ string) error { m.send(Picture{Root: "stage", Name: "stage.svg"}); return nil },
	},
	{
		ID: "picture-png", Label: "Picture of the stage (PNG)", Menu: "Run", Help: "Save the nodes as a PNG picture",
		do: func(m *Model, _ string) error {
			m.send(Picture{Root: "stage", Name: "stage.png", PNG: true})
			return nil
		},
	},
	{
		ID: "picture-timeline", Label: "Picture of the timeline (SVG)", Menu: "Run", Help: "Save the timeline as an SVG picture",
		do: func(m *Model, _ string) error {
			m.send(Picture{Root: "timeline", Name: "timeline.svg"})
			return nil
		},
	},
	{
		ID: "picture-timeline-png", Label: "Picture of the timeline (PNG)", Menu: "Run", Help: "Save the timeline as a PNG picture",
		do: func(m *Model, _ string) error {
			m.send(Picture{Root: "timeline", Name: "timeline.png", PNG: true})
			return nil
		},
	},
}

// handout returns an action that saves the stage, the logs and the explanation as one picture.
func handout(form string) Action {
	return Action{
		ID: "handout-" + form, Label: "Handout (" + strings.ToUpper(form) + ")", Help: "Save one picture of the nodes, the logs and the text, for paper or slides",
		do: func(m *Model, _ string) error {
			m.send(Picture{Root: "handout", Name: "handout." + form, PNG: form == "png"})
			return nil
		},
	}
}

// outcome returns an expect command, so that a saved script checks something: the condition that a search has found
// here, or else the state of the cluster.
func (m *Model) outcome() string {
	if m.found.condition != "" && m.found.at == m.history.At() {
		return "expect " + m.found.condition + "\n"
	}
	if len(m.Frame.Nodes) == 0 {
		return ""
	}
	leader := "none"
	if n, ok := m.Frame.Leader(); ok {
		leader = n.ID.String()
	}
	var term core.Term
	var commit core.Index
	for i := range m.Frame.Nodes {
		term, commit = max(term, m.Frame.Nodes[i].Term), max(commit, m.Frame.Nodes[i].Commit)
	}
	return fmt.Sprintf("expect leader = %s and term = %d and commit = %d\n", leader, term, commit)
}

// exported returns an action that saves the run up to the current event in a format of
// core/export. A separate program writes it, because all the formats together would make
// the page a tenth larger.
func exported(kind, label, help, name, media string) Action {
	return Action{ID: "save-" + kind, Label: label, Help: help, Menu: "Run", do: func(m *Model, _ string) error {
		m.send(Export{Kind: kind, Name: name, Type: media, Saved: m.Saved()})
		return nil
	}}
}

// newFields are the options of a new run: those with a visible effect, and one line for all others.
var newFields = []Field{
	{Name: "nodes", Label: "Voters", Kind: FieldNumber, Default: fixed("5"), Hint: fmt.Sprintf("1 to %d", core.NodesMax)},
	{Name: "learners", Label: "Learners", Kind: FieldNumber, Default: fixed("0")},
	{Name: "seed", Label: "Seed", Kind: FieldNumber, Default: func(m *Model) string { return fmt.Sprint(m.Config().Seed) }, Hint: "A different number gives a different run"},
	option("async-storage-writes", "Asynchronous storage writes", func(c core.Config) bool { return c.Options.AsyncStorageWrites }),
	option("prevote", "PreVote", func(c core.Config) bool { return c.Options.PreVote }),
	option("checkquorum", "CheckQuorum", func(c core.Config) bool { return c.Options.CheckQuorum }),
	{
		Name: "read-only", Label: "Reads", Kind: FieldSelect,
		Options: options("safe", "ask a majority (ReadIndex)", "lease-based", "trust the leader's lease"),
	},
	option("step-down-on-removal", "Step down when removed", func(c core.Config) bool { return c.Options.StepDownOnRemoval }),
	{Name: "inflight", Label: "Messages in flight to a follower", Kind: FieldNumber, Hint: "In scripts: inflight. Empty: the default"},
	{Name: "max-size-per-msg", Label: "Bytes in one message", Kind: FieldNumber, Hint: "In scripts: max-size-per-msg. Empty: the default"},
	{Name: "more", Label: "More options", Others: true, Hint: "As in scripts: election-tick=100 loss=5%"},
}

func option(name, label string, on func(core.Config) bool) Field {
	return Field{Name: name, Label: label, Kind: FieldCheck, Default: func(m *Model) string {
		return when(on(m.Config()), "true")
	}}
}

func when(condition bool, text string) string {
	if condition {
		return text
	}
	return ""
}

// newRun starts the run that the dialog describes.
func (m *Model) newRun(v Values) error {
	voters, err := strconv.Atoi(strings.TrimSpace(v["nodes"]))
	if err != nil || voters < 1 || voters > core.NodesMax {
		return fieldError("nodes", "%q (legal: 1 to %d)", v["nodes"], core.NodesMax)
	}
	learners, err := strconv.Atoi(strings.TrimSpace(v["learners"]))
	if err != nil || learners < 0 || voters+learners > core.NodesMax {
		return fieldError("learners", "%q (legal: 0 to %d)", v["learners"], core.NodesMax-voters)
	}
	config, err := configOf(v)
	if err != nil {
		return err
	}
	first := firstEvents(voters)[0].(core.AddNodes)
	first.Count += learners
	for i := range learners {
		first.Learners = append(first.Learners, core.NodeID(voters+i+1))
	}
	return m.reset(config, []core.Event{first})
}

// configOf returns the configuration that the dialog describes.
func configOf(v Values) (core.Config, error) {
	config := core.Defaults()
	options, err := assignments(v["more"])
	if err != nil {
		return config, err
	}
	for _, f := range newFields[2 : len(newFields)-1] {
		value := strings.TrimSpace(v[f.Name])
		if f.Kind == FieldCheck {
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

// assignments parses name=value pairs, separated by spaces.
func assignments(text string) (Values, error) {
	v := Values{}
	for word := range strings.FieldsSeq(text) {
		name, value, found := strings.Cut(word, "=")
		if !found {
			return nil, fieldError(word, "%q (legal: name=value)", word)
		}
		v[name] = value
	}
	return v, nil
}
