package e2e_test

import (
	"flag"
	"fmt"
	"maps"
	"slices"
	"strings"

	"glassraft/tools/internal/browser"
)

const (
	noQuota     = "its protocol can't limit the room for the files of one site"
	noEmulation = "only Chromium's protocol can emulate paper, forced colours and a pinch"
	noFocus     = "without a window manager, its window never becomes active, so no element matches :focus"
)

// unsupportedTests lists the tests that a browser can't run, with what its protocol lacks.
var unsupportedTests = map[browser.Name]map[string]string{
	browser.Firefox: {
		"TestSlowForcedColoursShowWhatIsChosen": noEmulation,
		"TestSlowOneFingerMovesAZoomedPage":     noEmulation,
		"TestSlowPaperGetsTheLightColours":      noEmulation,

		"TestSlowOfflineIsSwitchedOnThePage": noQuota,
		"TestSlowPageLoadsWithFullStorage":   noQuota,
	},
	browser.WebKit: {
		"TestSlowForcedColoursShowWhatIsChosen": noEmulation,
		"TestSlowOneFingerMovesAZoomedPage":     noEmulation,
		"TestSlowPaperGetsTheLightColours":      noEmulation,

		"TestSlowOfflineIsSwitchedOnThePage": noQuota,
		"TestSlowPageLoadsWithFullStorage":   noQuota,
		"TestSlowSingleFileKeepsItsPolicy":   "it runs nothing before the scripts of a file, so nothing records what the page refuses at its start",

		"TestTheFocusStaysInViewAtFourTimesTheSize":           noFocus,
		"TestAPlaceOpensWithItsWordsInViewAtFourTimesTheSize": noFocus,
		"TestAScrollMarginDoesNotHideTheFocus":                noFocus,
	},
}

// skipUnsupported skips the tests that the browser can't run, and prints why.
func skipUnsupported(name browser.Name) error {
	patterns := []string{}
	if given := flag.Lookup("test.skip").Value.String(); given != "" {
		patterns = append(patterns, given)
	}
	for _, test := range slices.Sorted(maps.Keys(unsupportedTests[name])) {
		fmt.Printf("%s can't run %s: %s\n", name, test, unsupportedTests[name][test])
		patterns = append(patterns, "^"+test+"$")
	}
	return flag.Set("test.skip", strings.Join(patterns, "|"))
}
