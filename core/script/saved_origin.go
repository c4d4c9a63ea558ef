package script

import (
	"fmt"
	"slices"
	"strings"

	"glassraft/core/history"
	"glassraft/core/internal/syntax"
	"glassraft/core/schedule"
)

// This file has the lines for origins (history.Origin), which version 4 of the format adds. Each line applies to all the
// events after it in the file, until the next line of its kind. The first events have the zero Origin.

const (
	actorKeyword    = "by"
	scheduleKeyword = "schedule"
	// scheduleFormat has the hostility, its seed, its end in microseconds, keep-links and compact-after. They have no
	// names, because those would add several percent to a link.
	scheduleFormat = scheduleKeyword + " %s %d %d %t %d"
)

// actorNames has the words of the format. Links store an index into it, so new names go at the end.
var actorNames = []string{
	history.Unknown: "unknown", history.Setup: "setup", history.FirstLeader: "first-leader", history.GivenLogs: "given-logs",
	history.User: "user", history.UserScript: "user-script", history.Scheduler: "scheduler", history.Faults: "faults",
}

func actorLine(a history.Actor) string { return actorKeyword + " " + actorNames[a] }

func scheduleLine(o schedule.Options) string {
	w := o.Weather
	return fmt.Sprintf(scheduleFormat, w.Hostility, w.Seed, int64(w.Until), w.KeepsLinks, uint64(o.CompactAfter))
}

// appendOrigin appends the lines that change the origin from that of the event before in the file.
func appendOrigin(text []byte, before, origin history.Origin) []byte {
	if origin.Schedule != before.Schedule {
		text = fmt.Appendln(text, scheduleLine(origin.Schedule))
	}
	if origin.Actor != before.Actor {
		text = fmt.Appendln(text, actorLine(origin.Actor))
	}
	return text
}

// parseActor parses the result of actorLine. It returns false for any other line.
func parseActor(line string) (history.Actor, bool) {
	name, found := strings.CutPrefix(line, actorKeyword+" ")
	if !found {
		return 0, false
	}
	i := slices.Index(actorNames, name)
	return history.Actor(i), i >= 0
}

// parseSchedule is the inverse of scheduleLine.
func parseSchedule(line string) (schedule.Options, error) {
	var o schedule.Options
	var level string
	w := &o.Weather
	_, scanErr := fmt.Sscanf(line, scheduleFormat, &level, &w.Seed, &w.Until, &w.KeepsLinks, &o.CompactAfter)
	hostility, levelErr := schedule.ParseHostility(level)
	w.Hostility = hostility
	if scanErr != nil || levelErr != nil || w.Until < 0 || scheduleLine(o) != line {
		return o, fmt.Errorf("expected a line such as %q, but found %q", scheduleKeyword+" rough 1 5000000 true 0", syntax.Clip(line))
	}
	return o, nil
}

// loadOrigin reads a line that changes the origin. It returns false if the line is of another kind.
func (l *loader) loadOrigin(line string) (isOrigin bool, err error) {
	switch keyword, name, _ := strings.Cut(line, " "); keyword {
	case scheduleKeyword:
		l.origin.Schedule, err = parseSchedule(line)
	case actorKeyword:
		var isKnown bool
		if l.origin.Actor, isKnown = parseActor(line); !isKnown {
			err = fmt.Errorf("unknown origin %s", syntax.DescribeUnknown(name, actorNames))
		}
	default:
		return false, nil
	}
	return true, err
}
