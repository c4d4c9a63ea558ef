//go:build faults

package faults_test

var faults = []fault{
	// Safety
	{
		"unsafe lease reads look like a pure gain",
		"wasm/compare/headline.go", "findings, warnings := r.describeSafety()", "var findings, warnings []say.Text",
		"wasm/compare", "TestUnsafeLeaseReadsAreNoPureGain",
	},
	{
		"a deposed leader goes unnoticed unless a read arrives",
		"wasm/compare/violations.go", "if t.leases.exposedAt != 0 {", "if false {",
		"wasm/compare", "TestUnsafeLeaseReadsAreNoPureGain",
	},
	{
		"a frozen leader with a lease counts as safe",
		"wasm/compare/leases.go", "servesReads := n.IsLeader()", "servesReads := !n.Frozen() && n.IsLeader()",
		"wasm/compare", "TestUnsafeLeaseReadsAreNoPureGain",
	},
	{
		"lease reads look safe if no repeat exposes them",
		"wasm/compare/violations.go", "!slices.ContainsFunc(hazards, isStale)", "false && slices.ContainsFunc(hazards, isStale)",
		"wasm/compare", "TestUnsafeLeaseReadsAreNoPureGain",
	},
	{
		"only the leases of S1 count",
		"wasm/compare/violations.go", "append(mapped(x.cluster.Nodes(), (*core.Node).Options), OptionsOf(x.cluster))", "[]core.Options{OptionsOf(x.cluster)}",
		"wasm/compare", "TestLeasesAreNoPureGainIfOneNodeHasThemAlready",
	},
	{
		"a rare stale read passes for luck",
		"wasm/compare/violations.go", "(needsLease ||", "(false && needsLease ||",
		"wasm/compare", "TestQuestions",
	},
	{
		"a violation in a repeat cannot be opened",
		"wasm/compare/violations.go", "Place{number, side, found.event}", "Place{Example, side, found.event}",
		"wasm/compare", "TestAViolationThatOnlyARepeatHasCanBeOpened",
	},

	// Outages and slow requests
	{
		"an outage is reported although no client was writing",
		"wasm/compare/figures_requests.go", "\tswitch {\n\tcase !slices", "\tswitch {\n\tcase true:\n\tcase !slices",
		"wasm/compare", "TestAnOutageNeedsClientsThatWereWriting",
	},
	{
		"an outage is reported although the clients came after it",
		"wasm/compare/figures_requests.go", "case t.unprobed.longest.length > longest.length:", "case false:",
		"wasm/compare", "TestAnOutageNeedsClientsThatWereWriting",
	},
	{
		"the clients stop before the comparison ends",
		"wasm/compare/actions.go", "\tkeepClientsGoing(actions)", "",
		"wasm/compare", "TestClientsThatMeetAFaultGoOnToTheEnd",
	},
	{
		"a very slow request is invisible",
		"wasm/compare/figures.go", "[]figure{slowest, ", "[]figure{",
		"wasm/compare", "TestAVerySlowRequestIsVisible",
	},
	{
		"an outage includes the waits of clients without saying so",
		"wasm/compare/figures_requests.go", " It includes their waits before they retry, so it can last longer than its cause.", "",
		"wasm/compare", "TestAnOutageComesWithItsCause",
	},
	{
		"the timeout of the clients silently hides an outage",
		"wasm/compare/rows.go", "timeout > 0", "false",
		"wasm/compare", "TestAnOutageComesWithTheClientsTimeout",
	},
	{
		"the headline gives an outage without its cause",
		"wasm/compare/headline.go", "if explainsOutage ||", "if false && explainsOutage ||",
		"wasm/compare", "TestQuestions",
	},

	// The table and the headline
	{
		"the table shows one pair instead of the medians",
		"wasm/compare/rows.go", "= t.cell(side)", "= trendOf(t.figure, []pair{r.example}).cell(side)",
		"wasm/compare", "TestTheTableShowsWhatTheHeadlineRestsOn",
	},
	{
		"requests at the leader and at followers share a median",
		"wasm/compare/figures_requests.go", "return r.isAtLeader != isAtLeader", "return false",
		"wasm/compare", "TestWhereTheClientsEndUpIsNoEffect",
	},
	{
		"a row does not say what it measures",
		"wasm/compare/rows.go", "About: t.about, ", "",
		"wasm/compare", "TestTheTableShowsWhatTheHeadlineRestsOn",
	},
	{
		"messages are offered as a trade for an outage",
		"wasm/compare/headline.go", "earlier.name == outage.name || earlier.name == noLeader.name || ", "",
		"wasm/compare", "TestMessagesAreNoTradeForAnOutage",
	},
	{
		"a trivial difference gets a verdict",
		"wasm/compare/trend.go", "5*(high-low) >= high", "true",
		"wasm/compare", "TestTheVerdictNeedsAConsistentAndLargeDifference",
	},
	{
		"luck passes for an effect",
		"wasm/compare/trend.go", "<= chanceMax", "< 1 && n >= repeatsMin",
		"wasm/compare", "TestAPlaceboRarelyHasAnEffect",
	},
	{
		"a seed in the run gives all repeats the same luck",
		"wasm/compare/experiment.go", "e.Seed != nil && pair != Example", "false",
		"wasm/compare", "TestASeedInTheRunDoesNotMakeTheRepeatsAlike",
	},
	{
		"rare harm hides behind a gain",
		"wasm/compare/headline.go", "case isOnlyObjection:", "case false && isOnlyObjection:",
		"wasm/compare", "TestRareHarmDoesNotHideBehindAGain",
	},
	{
		"a client that gives up counts as quick",
		"wasm/compare/trend.go", "!lower.isCutShort", "(true || lower.isCutShort)",
		"wasm/compare", "TestGivingUpIsNotBeingQuick",
	},
	{
		"refusing writes seems to make them quicker",
		"wasm/compare/headline.go", "return t.scale == latencies &&", "return false &&",
		"wasm/compare", "TestRefusingWritesDoesNotMakeThemQuicker",
	},
	{
		"figures grow with the span without a warning",
		"wasm/compare/basis.go", "either[say.Text](isRestless,", "either[say.Text](false && isRestless,",
		"wasm/compare", "TestBothSidesGoOnUntilRestOrTheLimit",
	},

	// The meaning of an action
	{
		"a partition seems to hit every node that it names",
		"wasm/compare/cast.go", "return cutOff(c, partition.Groups)", "return slices.Concat(partition.Groups...)",
		"wasm/compare", "TestAPartitionHitsOnlyTheNodesThatItCutsOff",
	},
	{
		"a flapping link moves to the leader",
		"wasm/compare/replay.go", "case a.sameAs != 0:", "case false:",
		"wasm/compare", "TestActionsKeepTheirMeaning",
	},
	{
		"a crash of the leader hits a follower",
		"wasm/compare/cast.go", "c.swap(leader, candidates[i])", "",
		"wasm/compare", "TestActionsKeepTheirMeaning",
	},
	{
		"a repeat counts although an action lost its meaning",
		"wasm/compare/rows.go", "return !p.keptMeaning()", "return false",
		"wasm/compare", "TestARepeatInWhichAnActionLosesItsMeaningDoesNotCount",
	},
	{
		"an action on a message is skipped silently",
		"wasm/compare/replay.go", `return "no such message was in flight", nil`, `return "", nil`,
		"wasm/compare", "TestAnImpossibleActionIsListed",
	},
	{
		"ticks fire another timer than in the original run",
		"wasm/compare/replay.go", "Timer(); runs {", "Timer(); false && runs {",
		"wasm/compare", "TestTicksFireATimerExactlyIfTheyDidInTheUsersRun",
	},
	{
		"one schedule of random faults stands for all",
		"wasm/compare/basis.go", "a.isRandom && a.isFault()", "false",
		"wasm/compare", "TestRandomFaultsStayOnTheirNodes",
	},
	{
		"a fault on the leader silently stays on its node",
		"wasm/compare/basis.go", "if a.hitsLeader() &&", "if false &&",
		"wasm/compare", "TestAFaultThatCouldMeanTheNodeOrTheLeaderIsNamed",
	},
	{
		"shutting down a removed leader means its successor",
		"wasm/compare/cast.go", " && isMember(n.Membership(), n.ID())", "",
		"wasm/compare", "TestShuttingDownARemovedLeaderMeansThatNode",
	},
	{
		"the construction of given logs counts as actions",
		"wasm/compare/fork.go", "h.Line(), givenLogsLength(h)", "h.Line(), 0",
		"wasm/dialogs/whatif", "TestARunFromLogsGetsTheSameAnswerAfterAReloadOrARewind",
	},

	// The dialog and the panel
	{
		"a second question is about the answer to the first",
		"wasm/dialogs/whatif/dialog.go", "if m.isOnUntouchedSide() {", "if false {",
		"wasm/dialogs/whatif", "TestAnEarlierQuestionChangesNoFigure",
	},
	{
		"a comparison extends the original run",
		"wasm/dialogs/whatif/dialog.go", "m.Asked++", "m.Asked++\n\t_, _ = h.Do(core.Wait{Until: h.Cluster().Now() + 1})",
		"wasm/dialogs/whatif", "TestAskingLeavesTheUsersRunAlone",
	},
	{
		"a continued example silently becomes the baseline",
		"wasm/dialogs/whatif/dialog.go", "case m.latestSideStart() != nil:", "case false:",
		"wasm/dialogs/whatif", "TestAQuestionAboutAContinuedExampleSaysSo",
	},
	{
		"the page does not say which run goes on",
		"wasm/dialogs/whatif/sides.go", "case m.latestSideStart() == nil:", "case true:",
		"wasm/dialogs/whatif", "TestThePanelMovesBetweenTheRuns",
	},
	{
		"only the options of S1 are compared",
		"wasm/dialogs/whatif/dialog.go", "changesTo(chosen.Options, current...)", "changesTo(chosen.Options, current[0])",
		"wasm/dialogs/whatif", "TestNodesWithDifferentOptionsAllGetTheChosenOnes",
	},
	{
		"an error suggests options that are refused",
		"wasm/dialogs/whatif/dialog.go", "strings.Join(core.SwitchableOptionNames(),", "strings.Join(core.ConfigNames(),",
		"wasm/dialogs/whatif", "TestTheDialogSaysWhatIsWrong",
	},
	{
		"a name from raft.Config gets no pointer to ours",
		"wasm/dialogs/whatif/dialog.go", `case ours != "":`, "case false:",
		"wasm/dialogs/whatif", "TestTheDialogSaysWhatIsWrong",
	},
	{
		"a comparison is lost on a reload",
		"core/script/saved_what_if.go", "if q == (history.WhatIf{}) {", "if true {",
		"wasm/dialogs/whatif", "TestAComparisonSurvivesAReloadALinkAndAFile",
	},
	{
		"a run with a switch keeps a version that cannot hold it",
		"core/script/saved_what_if.go", "core.KindSetOptions.String(), whatIfKeyword", `whatIfKeyword, core.KindSetOptions.String() + "?"`,
		"core/script", "TestOnlyARunThatNeedsVersion3HasIt",
	},
	{
		"every run gets a version that earlier releases refuse",
		"core/script/saved_what_if.go", "return saveVersion", "return whatIfVersion",
		"core/script", "TestOnlyARunThatNeedsVersion3HasIt",
	},
	{
		"the headline does not get the focus",
		"wasm/dialogs/whatif/draw/panel.go", "m.WhatIf.Asked > 0", "false",
		"tools/e2e", "TestWhatIfShowsItsWholeHeadline",
	},
	{
		"the story quotes the names of a script",
		"core/story/actions.go", "Cause: changes}", "Cause: e.Options.String()}",
		"core/story", "TestGoldenStories",
	},

	// Lessons, and the single page
	{
		"a misplaced card gets the wrong advice",
		"core/script/parse_file.go", "p.diagnoseDirection(start, p.diagnoseTypography(start, err))", "p.diagnoseTypography(start, err)",
		"core/script", "TestAMisplacedDirectionGetsOneMessage",
	},
	{
		"a misplaced card silently becomes narration",
		"core/script/warnings.go", "if command.end > command.Line {", "if false {",
		"core/script", "TestAMisplacedDirectionGetsOneMessage",
	},
	{
		"compact needs an index",
		"core/script/parse_events.go", `!a.has("index") && !a.interaction`, "false",
		"core/script", "TestCompactWithoutAnIndexStopsAtTheSnapshot",
	},
	{
		"an option skips the stop at which the leader steps down",
		"wasm/picture/card/step.go", "s.MainChange.Kind == stop.StepsDown })", "false })",
		"wasm/picture/card", "TestAnOptionKeepsItsDecisiveStops",
	},
	{
		"an option skips the stop that makes its condition true",
		"wasm/picture/card/step.go", "s.Previous.End() < scope.Decisive", "false",
		"wasm/picture/card", "TestAnOptionKeepsItsDecisiveStops",
	},
	{
		"an option cannot have a card",
		"wasm/mode/lesson/player/card.go", "chosen != nil", "false",
		"wasm/picture/card", "TestAnOptionShowsItsCard",
	},
	{
		"a step shows an old card",
		"wasm/picture/card/focus.go", "\treturn stops[len(stops)-1].focus", "\tfor len(stops) > 1 && m.at == scope.To && stops[len(stops)-1].focus.cardIn(m.session.Frame).Decision == nil {\n\t\tstops = stops[:len(stops)-1]\n\t}\n\treturn stops[len(stops)-1].focus",
		"wasm/picture/card", "TestWhichCardAStepHas",
	},
	{
		"a long label of options disappears",
		"wasm/picture/stage/draw/tags.go", "case l.hasOwnOptions[i] && !t.clashes:", "case false:",
		"wasm/picture/card", "TestOnlyANodesOwnOptionsAreOnItsTag",
	},
	{
		"every node repeats the shared options",
		"wasm/picture/card/returns.go", "!slices.ContainsFunc(c.Nodes(), lacksThem) ||", "false && slices.ContainsFunc(c.Nodes(), lacksThem) ||",
		"wasm/picture/card", "TestOnlyANodesOwnOptionsAreOnItsTag",
	},
	{
		"no line gives the shared options",
		"wasm/mode/lesson/draw/look.go", "look.Parts |= ui.PartOptions", "",
		"wasm/picture/card", "TestALessonNamesTheOptionsInOneLine",
	},
	{
		"the notice about the earlier text stays",
		"wasm/mode/lesson/editor/model.go", "ShowBriefly(", "Show(",
		"wasm/mode/lesson/editor", "TestOnlyTheNoticeAboutTheEarlierTextFades",
	},
	{
		"a notice never fades in the browser",
		"web/src/styles/notices.css", ".notices p.fades", ".notices p.other",
		"tools/e2e", "TestTheNoticeAboutTheEarlierTextFades",
	},
	{
		"the single page takes a file that does not play",
		"tools/glassraft/build_open.go", "return text, playAsThePage(&p)", "return text, nil",
		"tools/glassraft", "TestBuildRefusesToOpenAFileThatDoesNotPlay",
	},
	{
		"the single page does not open its file",
		"wasm/app/navigation/start.go", "case v.File != nil:", "case false:",
		"wasm/app/navigation", "TestAPageOpensItsOwnFileUnlessItHasALinkOrARun",
	},
	{
		"Share does not mention the single page",
		"wasm/dialogs/share/draw/dialog.go", "if m.Window.IsFile() || m.Window.IsLocal() {", "if false {",
		"wasm/dialogs/share", "TestALocalLinkComesWithTheWayToASinglePage",
	},
}
