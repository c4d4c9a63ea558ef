package playcmd

import (
	"fmt"
	"math"
	"strconv"
	"strings"
)

// eventChoice is the events that -source names.
type eventChoice []eventRange

// eventRange is the events between two numbers, inclusive. Either may be lastEvent.
type eventRange struct{ from, to int }

// lastEvent stands for the number of a run's last event.
const lastEvent = math.MaxInt

var allEvents = eventChoice{{1, lastEvent}}

// parseEventChoice parses "all", or numbers and ranges with commas between them, such as "3,10-15,90-last".
func parseEventChoice(text string) (choice eventChoice, err error) {
	if text == "all" {
		return allEvents, nil
	}
	for part := range strings.SplitSeq(text, ",") {
		first, last, isRange := strings.Cut(part, "-")
		if !isRange {
			last = first
		}
		r := eventRange{parseEventNumber(first), parseEventNumber(last)}
		switch {
		case r.from == 0 || r.to == 0:
			return nil, fmt.Errorf("%q is not an event (expected a number from 1 up, last, a range such as 10-15, several of these separated by commas, all or list)", part)
		case r.from > r.to:
			return nil, fmt.Errorf("the range %s runs backwards", part)
		}
		choice = append(choice, r)
	}
	return choice, nil
}

// parseEventNumber returns 0 if the text is invalid.
func parseEventNumber(text string) int {
	text = strings.TrimSpace(text)
	if text == "last" {
		return lastEvent
	}
	n, err := strconv.ParseUint(text, 10, 30)
	if err != nil {
		return 0
	}
	return int(n)
}

// numbers returns the chosen events of a run with count events, in order and without duplicates.
func (choice eventChoice) numbers(count int) (list []int, err error) {
	chosen := make([]bool, count+1)
	for _, r := range choice {
		for _, n := range []int{r.from, r.to} {
			if n != lastEvent && n > count {
				return nil, fmt.Errorf("there is no event %d (expected 1 to %d; use -source list to see the events)", n, count)
			}
		}
		for n := min(r.from, count); n <= min(r.to, count); n++ {
			chosen[n] = true
		}
	}
	for n := 1; n <= count; n++ {
		if chosen[n] {
			list = append(list, n)
		}
	}
	return list, nil
}
