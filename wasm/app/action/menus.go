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

// ClusterMenu is the name of the panel that changes the cluster. It offers only what is possible and fits the selection. The
// palette has the rest.
const ClusterMenu say.Text = "Cluster"

// MainMenu is the name of the menu in the header.
const MainMenu say.Text = "Menu"

// FitsSelection reports whether the cluster's panel offers an action while a node is selected, or while none is.
func FitsSelection(id ID, nodeSelected bool) bool {
	switch id {
	case ProposeValue, Read, CutLink, SetLinkQuality, Heal, LeaveJoint:
		return true
	case AddClients, AddVoter, AddLearner, Partition, SetWeather, PowerCut, RestartAll, AlignTimers:
		return !nodeSelected
	}
	return nodeSelected
}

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

// Cluster has the actions of the panel Cluster.
var Cluster = Menu{ClusterMenu, [][]MenuGroup{{
	group("Clients", ProposeValue, Read, ReadLocal, AddClients),
	group("Leader", Campaign, TransferLeadership),
	group("Network", Partition, Isolate, CutLink, SetLinkQuality, Heal, SetWeather),
	group("Stop and start", Crash, CrashTorn, PowerCut, Restart, RestartAll, FreezeNode, UnfreezeNode),
	group("Members", AddVoter, AddLearner, Promote, Demote, RemoveNode, LeaveJoint),
	group("Disk", Snapshot, Compact, HangDisk, ResumeDisk, WipeDisk),
	group("Clock", SetClockSpeed, SetElectionTimeout, AlignTimers),
}}}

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
		folded(group("More runs", NewClusterOf3, NewClusterOf5, FindShortest)),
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

// MenuOf returns the name of the menu that contains an action, or "" if there is none.
func MenuOf(id ID) string {
	for _, menu := range []Menu{Cluster, Main} {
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
