package app

// Menu is a menu of actions, in columns.
type Menu struct {
	Name    string
	Columns [][]MenuGroup
}

// MenuGroup is a group of related actions in a menu.
type MenuGroup struct {
	Name  string
	Items []MenuItem
}

// MenuItem is an action in a menu.
type MenuItem struct {
	ID    string
	Label string // shorter than the action's own, which would repeat the group's name; "" if it has none
}

// Menus are the menus in display order.
var Menus = []Menu{
	{"Cluster", [][]MenuGroup{
		{
			{"Clients", []MenuItem{{ID: "propose-key"}, {ID: "read"}, {ID: "read-local"}, {ID: "add-clients"}}},
			{"Leader", []MenuItem{{ID: "campaign"}, {ID: "transfer"}, {ID: "forget-leader"}}},
			{"Members", []MenuItem{{ID: "add-node"}, {ID: "add-learner"}, {ID: "promote"}, {ID: "demote"}, {ID: "remove"}, {ID: "change-members"}, {ID: "leave-joint", Label: "Leave the joint configuration"}}},
		},
		{
			{"Stop and start", []MenuItem{
				{ID: "crash"}, {ID: "crash-clean"}, {ID: "crash-torn"}, {ID: "power-cut"}, {ID: "restart"}, {ID: "restart-all"}, {ID: "upgrade"},
				{ID: "pause"}, {ID: "resume"},
			}},
			{"Network", []MenuItem{{ID: "partition"}, {ID: "isolate"}, {ID: "cut"}, {ID: "heal"}, {ID: "link"}, {ID: "links"}, {ID: "hostility"}}},
		},
		{
			{"Disk", []MenuItem{
				{ID: "snapshot"}, {ID: "compact"}, {ID: "disk"}, {ID: "disk-hang"}, {ID: "disk-work"}, {ID: "copy-disk"}, {ID: "restore-disk"},
				{ID: "wipe"}, {ID: "force-new-cluster"},
			}},
			{"Clock", []MenuItem{{ID: "clock"}, {ID: "timeout"}, {ID: "align"}, {ID: "spread"}}},
		},
	}},
	{"Run", [][]MenuGroup{
		{
			{"New cluster", []MenuItem{{"new3", "Of 3 nodes"}, {"new5", "Of 5 nodes"}, {"new", "With options …"}}},
			{"Go on", []MenuItem{{"run-until", "Until …"}, {"run-for", "For …"}}},
			{"Find", []MenuItem{{"find", "A moment …"}, {ID: "way"}}},
		},
		{
			{"Open and keep", []MenuItem{{ID: "open"}, {ID: "kept"}, {ID: "save"}}},
			{"Write", []MenuItem{{ID: "script-new"}, {ID: "lesson-new"}, {ID: "lesson-help"}, {ID: "script-take"}, {ID: "script-resume"}}},
		},
		{
			{"Save for other tools", []MenuItem{{"save-script", "Script"}, {"save-trace", "Trace (lines of JSON)"}, {"save-shiviz", "ShiViz"}, {"save-tla", "TLA+ trace"}, {"save-history", "Clients' history"}}},
			{"Picture", []MenuItem{{"picture-svg", "Stage (SVG)"}, {"picture-png", "Stage (PNG)"}, {"picture-timeline", "Timeline (SVG)"}, {"picture-timeline-png", "Timeline (PNG)"}}},
		},
	}},
	{"View", [][]MenuGroup{
		{
			{"For a room", []MenuItem{{ID: "present"}, {ID: "notes"}, {ID: "teaching"}, {ID: "offline"}}},
			{"Appearance", []MenuItem{{ID: "theme"}, {ID: "contrast"}, {ID: "still"}}},
		},
		{
			{"Stage", []MenuItem{{ID: "zoom-in"}, {ID: "zoom-out"}, {ID: "fit", Label: "Show everything"}}},
			{"Everything", []MenuItem{{ID: "palette"}, {ID: "tour", Label: "The first minute again"}, {ID: "licences"}}},
		},
	}},
}

// MenuOf returns the menu with an action, or "" if there is none.
func MenuOf(id string) string {
	for _, menu := range Menus {
		for _, column := range menu.Columns {
			for _, group := range column {
				for _, item := range group.Items {
					if item.ID == id {
						return menu.Name
					}
				}
			}
		}
	}
	return ""
}
