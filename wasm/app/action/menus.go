package action

import "glassraft/core/say"

// Menu is a menu of actions, in columns.
type Menu struct {
	Name    say.Text
	Columns [][]MenuGroup
}

// MenuGroup is a group of related actions in a menu.
type MenuGroup struct {
	Name   say.Text
	Items  []MenuItem
	Folded bool // few readers need it, so it opens on a click
}

// MenuItem is an action in a menu.
type MenuItem struct {
	ID    ID
	Label say.Text // a shorter label that doesn't repeat the group's name; "" to use the action's label
}

// MainMenu is the name of the menu in the header.
const MainMenu say.Text = "Menu"

func group(name say.Text, ids ...ID) MenuGroup {
	g := MenuGroup{Name: name}
	for _, id := range ids {
		g.Items = append(g.Items, MenuItem{ID: id})
	}
	return g
}

func folded(g MenuGroup) MenuGroup {
	g.Folded = true
	return g
}

// Main is the menu in the header. A phone shows its columns one below the other, so what a reader needs comes first.
var Main = Menu{MainMenu, [][]MenuGroup{
	{
		group("", LeaveLesson, RestartChallenge, OpenLogs, Share),
		// Translators: a group in the menu; a noun.
		{Name: "Run", Items: []MenuItem{{NewCluster, "New cluster …"}, {ID: SetSpeed}, {ID: RunUntil}, {ID: RunFor}, {ID: Find}, {ID: AskRecovery}}},
		// Translators: a group in the menu; a noun.
		group("View", ToggleTheme, ToggleContrast, ToggleMotion, ToggleDisks, TogglePresenting),
		folded(group("Zoom", ZoomIn, ZoomOut, FitStage, ToggleTallPanel)),
		folded(group("Go to", ListLessons, Challenges, GoToFreePlay, StartIntro)),
	},
	{
		{Name: "Help", Items: []MenuItem{{ShowHelp, "Keys, and what the picture means"}, {OpenManual, "Manual"}, {ID: OpenPalette}}},
		{Name: "Open and keep", Items: []MenuItem{{ID: OpenFile}, {ListScripts, "Scripts …"}, {ID: ListSavedRuns}, {ID: SaveRun}}},
		folded(group("More runs", FindShortest)),
		folded(group("Write a script", NewScript, RunToScript, ResumeDraft)),
		{Name: "Export", Folded: true, Items: []MenuItem{
			{SaveScript, "Script"},
			{ExportTrace, "Trace (lines of JSON)"},
			{ExportShiViz, "ShiViz"},
			{ExportTLA, "TLA+ trace"},
			{ExportHistory, "Clients' history"},
			{StageSVG, "Stage (SVG)"},
			{StagePNG, "Stage (PNG)"},
			{TimelineSVG, "Timeline (SVG)"},
			{TimelinePNG, "Timeline (PNG)"},
		}},
		folded(group("For teachers",
			OpenTeachingGuide, OpenSpeakerNotes, NewLesson, NewChallenge, EditChallenge, GradeResults, OpenLessonGuide, OpenChallengeGuide)),
		folded(group("About", ShowSafety, OpenDifferences, OpenOfflineSettings, OpenLicences)),
	},
}}

// InMainMenu reports whether the menu in the header contains an action.
func InMainMenu(id ID) bool {
	for _, column := range Main.Columns {
		for _, group := range column {
			for _, item := range group.Items {
				if item.ID == id {
					return true
				}
			}
		}
	}
	return false
}

// BarMenu is the name of the menu of the bar below the stage. It has the columns NodeColumn and ClusterColumn.
const BarMenu = "bar"

// NodeColumn has the actions on the selected node. Its folded groups are submenus.
var NodeColumn = []MenuGroup{
	group("", Inspect, Restart, UnfreezeNode, Crash, Campaign, Snapshot, Compact, Isolate, FreezeNode),
	group("", TransferLeadership, Promote, Demote, RemoveNode),
	folded(group("Its links", CutLink, SetLinkQuality)),
	folded(group("Disk and clock", HangDisk, ResumeDisk, WipeDisk, SetDiskSpeed, SetClockSpeed, SetElectionTimeout)),
	folded(group("Other crashes", CrashClean, CrashTorn)),
}

// ClusterColumn has the actions on the whole cluster. Its folded groups are submenus.
var ClusterColumn = []MenuGroup{
	group("", ShutDown, Heal, RestartAll, ProposeValue, AddClients, SplitVote, SetWeather),
	group("", AddVoter, AddLearner, ChangeMembers, LeaveJoint),
	folded(group("Network", Partition, CutLink, SetLinkQuality, SetNetworkQuality)),
	folded(group("Timers and power", AlignTimers, SpreadTimers, PowerCut)),
	{Items: []MenuItem{{OpenPalette, "All other actions …"}}},
}
