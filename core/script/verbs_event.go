package script

import (
	"fmt"
	"strconv"
	"strings"

	"glassraft/core"
)

const tickCountDefault = 1

var eventVerbs = []Verb{
	{
		kind: core.KindAddNodes, named: append([]string{"voters", "learners", "index", "content"}, core.OptionNames()...),
		Usage: "COUNT [voters=(1,2,3)] [learners=(4)] [index=INDEX] [content=REQUEST] [option=value ...]",
		event: parseAddNodes,
	},
	{
		kind: core.KindTick, named: []string{"count"},
		Usage: "NODE [count=1]",
		event: func(a *args) core.Event {
			return core.Tick{Node: a.node("node"), Count: a.optionalInt("count", tickCountDefault)}
		},
	},
	{
		kind: core.KindSetTimeout, named: []string{"timeout"},
		Usage: "NODE timeout=TICKS",
		event: func(a *args) core.Event {
			return core.SetTimeout{Node: a.node("node"), Ticks: a.namedInt("timeout")}
		},
	},
	nodeVerb(core.KindCampaign, func(id core.NodeID) core.Event { return core.Campaign{Node: id} }),
	{
		kind: core.KindPropose, text: textAfterNode,
		Usage: "NODE REQUEST",
		event: func(a *args) core.Event { return core.Propose{Node: a.node("node"), Request: a.rest("request")} },
	},
	{
		kind: core.KindRead, text: textAfterNode,
		Usage: "NODE KEY",
		event: func(a *args) core.Event { return core.Read{Node: a.node("node"), Key: a.rest("key")} },
	},
	{
		kind: core.KindProposeConfChange, continuation: continuationChanges, named: []string{"v1", "transition", "addr"},
		Usage: "NODE [v4 l5 r1 ...] [v1=true] [transition=auto|implicit|explicit] [addr=TEXT]",
		event: func(a *args) core.Event {
			if a.interaction {
				return a.parseUpstreamChange()
			}
			return parseConfChange(a)
		},
	},
	{
		kind: core.KindTransferLeader, named: []string{"from", "to"},
		Usage: "from=NODE to=NODE",
		event: func(a *args) core.Event {
			return core.TransferLeader{Node: a.namedNode("from"), To: a.namedNode("to")}
		},
	},
	{
		kind:  core.KindDeliver,
		Usage: "MESSAGE [now]",
		event: func(a *args) core.Event { now := a.takeNow(); return core.Deliver{Msg: a.message(), Now: now} },
	},
	messageVerb(core.KindDrop, func(id core.MsgID) core.Event { return core.Drop{Msg: id} }),
	messageVerb(core.KindDuplicate, func(id core.MsgID) core.Event { return core.Duplicate{Msg: id} }),
	messageVerb(core.KindHold, func(id core.MsgID) core.Event { return core.Hold{Msg: id} }),
	messageVerb(core.KindRelease, func(id core.MsgID) core.Event { return core.Release{Msg: id} }),
	nodesVerb(core.KindReady, func(id core.NodeID) core.Event { return core.Ready{Node: id} },
		func(ids []core.NodeID) Action { return ProcessReady{ids} }),
	threadVerb(core.KindAppendThread, func(id core.NodeID, now bool) core.Event { return core.AppendThread{Node: id, Now: now} }, false),
	threadVerb(core.KindApplyThread, func(id core.NodeID, now bool) core.Event { return core.ApplyThread{Node: id, Now: now} }, true),
	{
		kind: core.KindCrash, named: []string{"how", "keep"},
		Usage: "NODE [how=lost|clean|torn] [keep=RECORDS]",
		event: parseCrash,
	},
	{
		kind: core.KindRestart, named: core.OptionNames(),
		Usage: "NODE [option=value ...]",
		event: func(a *args) core.Event {
			e := core.Restart{Node: a.node("node")}
			a.setOptions(core.OptionNames(), e.Options.SetOption)
			return e
		},
	},
	{
		kind:  core.KindPowerCut,
		event: func(*args) core.Event { return core.PowerCut{} },
	},
	nodeVerb(core.KindWipeDisk, func(id core.NodeID) core.Event { return core.WipeDisk{Node: id} }),
	nodeVerb(core.KindPause, func(id core.NodeID) core.Event { return core.Pause{Node: id} }),
	nodeVerb(core.KindResume, func(id core.NodeID) core.Event { return core.Resume{Node: id} }),
	nodeVerb(core.KindTakeSnapshot, func(id core.NodeID) core.Event { return core.TakeSnapshot{Node: id} }),
	{
		kind:  core.KindSendSnapshot,
		Usage: "FROM TO",
		event: func(a *args) core.Event {
			return core.SendSnapshot{Node: a.node("node"), To: a.node("receiver")}
		},
	},
	{
		kind:  core.KindCompact,
		Usage: "NODE INDEX",
		event: parseCompact,
	},
	nodeVerb(core.KindForgetLeader, func(id core.NodeID) core.Event { return core.ForgetLeader{Node: id} }),
	{
		kind:  core.KindReportUnreachable,
		Usage: "NODE PEER",
		event: func(a *args) core.Event {
			if a.interaction && len(a.words) != 2 {
				a.refuse("must specify exactly two node indexes: node on which to report, and reported node")
			}
			return core.ReportUnreachable{Node: a.node("node"), Peer: a.node("peer")}
		},
	},
	{
		kind: core.KindReportSnapshot, named: []string{"delivered"},
		Usage: "NODE PEER [delivered=true|false]",
		event: func(a *args) core.Event {
			return core.ReportSnapshot{Node: a.node("node"), Peer: a.node("peer"), Delivered: a.flag("delivered")}
		},
	},
	{
		kind: core.KindSetLink, named: core.LinkOptionNames(),
		Usage: "[FROM TO] [option=value ...]",
		event: parseLink,
	},
	{
		kind:  core.KindCut,
		Usage: "FROM TO",
		event: func(a *args) core.Event { return core.Cut{From: a.node("from"), To: a.node("to")} },
	},
	{
		kind:  core.KindPartition,
		Usage: "NODE,... [| NODE,... ...]",
		text:  textAfterVerb,
		event: func(a *args) core.Event {
			var e core.Partition
			for _, group := range strings.Split(a.rest("group"), "|") {
				e.Groups = append(e.Groups, a.commaSeparatedNodes("group", group))
			}
			return e
		},
	},
	{
		kind:  core.KindHeal,
		Usage: "[FROM TO]",
		event: func(a *args) core.Event {
			var e core.Heal
			if a.has("from") {
				e.From, e.To = a.node("from"), a.node("to")
			}
			return e
		},
	},
	{
		kind:  core.KindSetClock,
		Usage: "NODE SPEED",
		event: func(a *args) core.Event {
			return core.SetClock{Node: a.node("node"), Speed: a.percentage("speed")}
		},
	},
	{
		kind:  core.KindSetDisk,
		Usage: "NODE SPEED|hang",
		event: func(a *args) core.Event {
			return core.SetDisk{Node: a.node("node"), Speed: a.diskSpeed("speed")}
		},
	},
	{
		kind: core.KindWait, named: []string{"until-us"},
		Usage: "until-us=TIME",
		event: func(a *args) core.Event {
			return core.Wait{Until: a.namedTime("until-us")}
		},
	},
	{
		kind: core.KindAddClients, named: core.ClientOptionNames(),
		Usage: "COUNT [option=value ...]",
		event: func(a *args) core.Event {
			e := core.AddClients{Count: a.count("count"), Options: core.BaseClient()}
			a.setOptions(core.ClientOptionNames(), e.Options.SetOption)
			return e
		},
	},
	{
		kind:  core.KindClientAct,
		Usage: "CLIENT",
		event: func(a *args) core.Event { return core.ClientAct{Client: a.client()} },
	},
	{
		kind:  core.KindMend,
		event: func(*args) core.Event { return core.Mend{} },
	},
	nodeVerb(core.KindCopyDisk, func(id core.NodeID) core.Event { return core.CopyDisk{Node: id} }),
	{
		kind: core.KindRestoreDisk, named: []string{"copy"},
		Usage: "NODE [copy=NUMBER]",
		event: func(a *args) core.Event {
			return core.RestoreDisk{Node: a.node("node"), Copy: a.optionalInt("copy", 0)}
		},
	},
	nodeVerb(core.KindForceNewCluster, func(id core.NodeID) core.Event { return core.ForceNewCluster{Node: id} }),
}

// nodeVerb returns a verb whose only argument is a node.
func nodeVerb(kind core.EventKind, event func(core.NodeID) core.Event) Verb {
	return Verb{
		kind: kind, Usage: "NODE",
		event: func(a *args) core.Event { return event(a.node("node")) },
	}
}

// messageVerb returns a verb whose only argument is a message.
func messageVerb(kind core.EventKind, event func(core.MsgID) core.Event) Verb {
	return Verb{
		kind: kind, Usage: "MESSAGE",
		event: func(a *args) core.Event { return event(a.message()) },
	}
}

// nodesVerb is like nodeVerb, but accepts several nodes as an abbreviation for several
// commands.
func nodesVerb(kind core.EventKind, one func(core.NodeID) core.Event, several func([]core.NodeID) Action) Verb {
	v := nodeVerb(kind, one)
	v.Usage = "NODE ..."
	v.parse = func(a *args) Action {
		ids := a.restNodes(1)
		switch len(ids) {
		case 0:
			return Answer{Command: kind.String()}
		case 1:
			return Do{one(ids[0])}
		}
		return several(ids)
	}
	return v
}

// threadVerb is like nodesVerb, for the next operation of a thread. With one node, it
// also accepts the word now.
func threadVerb(kind core.EventKind, event func(id core.NodeID, now bool) core.Event, apply bool) Verb {
	v := nodeVerb(kind, func(id core.NodeID) core.Event { return event(id, false) })
	v.Usage = "NODE [now] | NODE NODE ..."
	v.parse = func(a *args) Action {
		now := a.takeNow()
		ids := a.restNodes(1)
		switch {
		case len(ids) != 1 && now:
			a.fail(wordNow, fmt.Errorf("unexpected %q (several nodes always do it now)", wordNow))
		case len(ids) == 0:
			return Answer{Command: kind.String()}
		case len(ids) != 1:
			return ProcessThread{Nodes: ids, Apply: apply}
		}
		return Do{event(ids[0], now)}
	}
	return v
}

func parseCrash(a *args) core.Event {
	e := core.Crash{Node: a.node("node"), Keep: a.optionalInt("keep", 0)}
	if text, ok := a.take("how"); ok {
		e.How = parseWith(a, "how", text, core.ParseCrashKind)
	}
	return e
}

func parseCompact(a *args) core.Event {
	e := core.Compact{Node: a.node("node")}
	text := a.word("index")
	if _, err := strconv.ParseUint(text, 10, 64); err != nil && a.interaction {
		a.refuse(err.Error())
	}
	e.Index = core.Index(a.parseNumber("index", text))
	return e
}

func parseLink(a *args) core.Event {
	e := core.SetLink{Link: core.BaseConfig().Link}
	if a.has("from") {
		e.From, e.To = a.node("from"), a.node("to")
	}
	a.setOptions(core.LinkOptionNames(), e.Link.SetOption)
	return e
}

// completeEventVerbs names each verb after its event kind, and derives parse from event where parse is not set.
func completeEventVerbs(table []Verb) []Verb {
	for i := range table {
		v := &table[i]
		v.Name = v.kind.String()
		if v.parse == nil {
			v.parse = func(a *args) Action { return Do{v.event(a)} }
		}
	}
	return table
}

func parseAddNodes(a *args) core.Event {
	e := core.AddNodes{
		Count:    a.count("count"),
		Voters:   a.nodes("voters"),
		Learners: a.nodes("learners"),
	}
	if text, ok := a.take("index"); ok {
		e.Index = core.Index(a.parseNumber("index", text))
	}
	e.Content, _ = a.take("content")
	options := a.defaultOptions()
	if a.setOptions(core.OptionNames(), options.SetOption) > 0 {
		e.Options = &options
	}
	if a.interaction {
		a.validateUpstreamAddNodes(e)
	}
	return e
}

func parseConfChange(a *args) core.Event {
	e := core.ProposeConfChange{Node: a.node("node")}
	e.Change.V1 = a.flag("v1")
	if text, ok := a.take("transition"); ok {
		e.Change.Transition = parseWith(a, "transition", text, core.ParseTransition)
	}
	e.Change.Node.Addr, _ = a.take("addr")
	e.Change.Changes = strings.Join(strings.Fields(a.optionalRest("changes")+" "+strings.Join(a.continuation, " ")), " ")
	if _, err := e.Change.Raft(); err != nil {
		a.fail("changes", err)
	}
	return e
}
