package action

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
	ID    ID
	Label string // a shorter label that doesn't repeat the group's name; "" to use the action's label
}

// Menus are the menus in display order.
var Menus = []Menu{
	{"Cluster", [][]MenuGroup{
		{
			{"Clients", []MenuItem{{ID: ProposeValue}, {ID: Read}, {ID: ReadLocal}, {ID: AddClients}}},
			{"Leader", []MenuItem{{ID: Campaign}, {ID: TransferLeadership}, {ID: ForgetLeader}}},
			{"Members", []MenuItem{{ID: AddVoter}, {ID: AddLearner}, {ID: Promote}, {ID: Demote}, {ID: RemoveNode}, {ID: ChangeMembers}, {ID: LeaveJoint, Label: "Leave the joint configuration"}}},
		},
		{
			{"Stop and start", []MenuItem{
				{ID: Crash}, {ID: CrashClean}, {ID: CrashTorn}, {ID: PowerCut}, {ID: Restart}, {ID: RestartAll}, {ID: RestartWithOptions},
				{ID: FreezeNode}, {ID: UnfreezeNode},
			}},
			{"Network", []MenuItem{{ID: Partition}, {ID: Isolate}, {ID: CutLink}, {ID: Heal}, {ID: SetLinkQuality}, {ID: SetNetworkQuality}, {ID: SetWeather}}},
		},
		{
			{"Disk", []MenuItem{
				{ID: Snapshot}, {ID: Compact}, {ID: SetDiskSpeed}, {ID: HangDisk}, {ID: ResumeDisk}, {ID: CopyDisk}, {ID: RestoreDisk},
				{ID: WipeDisk}, {ID: ForceNewCluster},
			}},
			{"Clock", []MenuItem{{ID: SetClockSpeed}, {ID: SetElectionTimeout}, {ID: AlignTimers}, {ID: SpreadTimers}}},
		},
	}},
	{"Run", [][]MenuGroup{
		{
			{"New cluster", []MenuItem{{NewClusterOf3, "Of 3 nodes"}, {NewClusterOf5, "Of 5 nodes"}, {NewCluster, "With options …"}}},
			{"Go on", []MenuItem{{RunUntil, "Until …"}, {RunFor, "For …"}}},
			{"Find", []MenuItem{{Find, "A moment …"}, {ID: FindShortest}}},
		},
		{
			{"Open and keep", []MenuItem{{ID: OpenFile}, {ID: ListSavedRuns}, {ID: SaveRun}}},
			{"Write", []MenuItem{{ID: NewScript}, {ID: NewLesson}, {ID: OpenLessonGuide}, {ID: RunToScript}, {ID: ResumeDraft}}},
		},
		{
			{"Save for other tools", []MenuItem{{SaveScript, "Script"}, {ExportTrace, "Trace (lines of JSON)"}, {ExportShiViz, "ShiViz"}, {ExportTLA, "TLA+ trace"}, {ExportHistory, "Clients' history"}}},
			{"Picture", []MenuItem{{StageSVG, "Stage (SVG)"}, {StagePNG, "Stage (PNG)"}, {TimelineSVG, "Timeline (SVG)"}, {TimelinePNG, "Timeline (PNG)"}}},
		},
	}},
	{"View", [][]MenuGroup{
		{
			{"For a room", []MenuItem{{ID: TogglePresenting}, {ID: OpenSpeakerNotes}, {ID: OpenTeachingGuide}, {ID: OpenOfflineSettings}}},
			{"Appearance", []MenuItem{{ID: CycleTheme}, {ID: ToggleContrast}, {ID: ToggleMotion}}},
		},
		{
			{"Stage", []MenuItem{{ID: ZoomIn}, {ID: ZoomOut}, {ID: FitStage, Label: "Show everything"}}},
			{"Everything", []MenuItem{{ID: OpenPalette}, {ID: StartIntro, Label: "The first minute again"}, {ID: OpenLicences}}},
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
