package action

import "glassraft/core/say"

// Menu is a menu of actions, in columns.
type Menu struct {
	Name    say.Text
	Columns [][]MenuGroup
}

// MenuGroup is a group of related actions in a menu.
type MenuGroup struct {
	Name  say.Text
	Items []MenuItem
}

// MenuItem is an action in a menu.
type MenuItem struct {
	ID    ID
	Label say.Text // a shorter label that doesn't repeat the group's name; "" to use the action's label
}

// ClusterMenu is the name of the menu that changes the cluster. It offers only what is possible and fits the selection. The
// palette has the rest.
const ClusterMenu = "Cluster"

// FitsSelection reports whether the cluster's menu offers an action while a node is selected, or while none is.
func FitsSelection(id ID, nodeSelected bool) bool {
	switch id {
	case ProposeValue, Read, CutLink, Heal, LeaveJoint:
		return true
	case AddClients, AddVoter, AddLearner, Partition, SetWeather, PowerCut, RestartAll, AlignTimers:
		return !nodeSelected
	}
	return nodeSelected
}

// Menus are the menus in display order.
var Menus = []Menu{
	{ClusterMenu, [][]MenuGroup{
		{
			{"Clients", []MenuItem{{ID: ProposeValue}, {ID: Read}, {ID: ReadLocal}, {ID: AddClients}}},
			{"Leader", []MenuItem{{ID: Campaign}, {ID: TransferLeadership}}},
			{
				"Members",
				[]MenuItem{
					{ID: AddVoter},
					{ID: AddLearner},
					{ID: Promote},
					{ID: Demote},
					{ID: RemoveNode},
					{ID: LeaveJoint},
				},
			},
			{"Network", []MenuItem{{ID: Partition}, {ID: Isolate}, {ID: CutLink}, {ID: Heal}, {ID: SetWeather}}},
		},
		{
			{
				"Stop and start",
				[]MenuItem{
					{ID: Crash},
					{ID: CrashTorn},
					{ID: PowerCut},
					{ID: Restart},
					{ID: RestartAll},
					{ID: FreezeNode},
					{ID: UnfreezeNode},
				},
			},
			{"Disk", []MenuItem{{ID: Snapshot}, {ID: Compact}, {ID: HangDisk}, {ID: ResumeDisk}, {ID: WipeDisk}}},
			{"Clock", []MenuItem{{ID: SetClockSpeed}, {ID: SetElectionTimeout}, {ID: AlignTimers}}},
		},
	}},
	// Translators: the name of a menu; a noun.
	{"Run", [][]MenuGroup{
		{
			{"New cluster", []MenuItem{{NewClusterOf3, "Of 3 nodes"}, {NewClusterOf5, "Of 5 nodes"}, {NewCluster, "With options …"}}},
			// Translators: a group in a menu, and its items: run until a condition holds, or for some time.
			{"Go on", []MenuItem{{RunUntil, "Until …"}, {RunFor, "For …"}}},
			{"Find", []MenuItem{{Find, "A moment …"}, {ID: FindShortest}, {ID: AskRecovery}}},
		},
		{
			{"Open and keep", []MenuItem{{ID: OpenFile}, {ListScripts, "Scripts …"}, {ID: ListSavedRuns}, {ID: SaveRun}}},
			// Translators: a group in a menu, for writing scripts.
			{"Write", []MenuItem{{ID: NewScript}, {ID: RunToScript}, {ID: ResumeDraft}}},
		},
		{
			{
				"Save for other tools",
				[]MenuItem{
					{SaveScript, "Script"},
					{ExportTrace, "Trace (lines of JSON)"},
					{ExportShiViz, "ShiViz"},
					{ExportTLA, "TLA+ trace"},
					{ExportHistory, "Clients' history"},
				},
			},
			{"Picture", []MenuItem{{StageSVG, "Stage (SVG)"}, {StagePNG, "Stage (PNG)"}, {TimelineSVG, "Timeline (SVG)"}, {TimelinePNG, "Timeline (PNG)"}}},
		},
	}},
	// Translators: the name of a menu; a noun.
	{"View", [][]MenuGroup{
		{
			{"Appearance", []MenuItem{{ID: ToggleTheme}, {ID: ToggleContrast}, {ID: ToggleMotion}}},
			{"Stage", []MenuItem{{ID: ToggleDisks}, {ID: ZoomIn}, {ID: ZoomOut}, {ID: FitStage, Label: "Show everything"}}},
		},
		{
			{
				"Everything",
				[]MenuItem{
					{ID: OpenManual},
					{ID: OpenPalette},
					{ID: StartIntro, Label: "The first minute again"},
					{ID: OpenDifferences},
					{ID: OpenOfflineSettings},
					{ID: OpenLicences},
				},
			},
		},
	}},
	// Translators: the name of the menu with everything that only teachers need.
	{"Teach", [][]MenuGroup{
		{
			{
				"For teachers",
				[]MenuItem{
					{ID: OpenTeachingGuide},
					{ID: TogglePresenting},
					{ID: OpenSpeakerNotes},
					{ID: NewLesson},
					{ID: NewChallenge},
					{ID: EditChallenge},
					{ID: GradeResults},
					{ID: OpenLessonGuide},
					{ID: OpenChallengeGuide},
				},
			},
		},
	}},
}

// MenuOf returns the name of the menu that contains an action, or "" if there is none.
func MenuOf(id ID) string {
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
