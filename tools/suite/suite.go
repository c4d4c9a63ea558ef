package suite

import (
	"flag"
	"fmt"
	"os"
	"strconv"
	"strings"
	"sync"
	"testing"

	"pgregory.net/rapid"
)

const variable = "GLASSRAFT_TESTS"

// IsFull reports whether the full or the long suite runs. Call it while a test runs: Go's test cache doesn't notice a variable that is read earlier.
func IsFull() bool {
	switch value := os.Getenv(variable); value {
	case "", "quick":
		return false
	case "full", "long":
		return true
	default: // A typo must not silently select the quick suite.
		panic(fmt.Sprintf("%s=%s (want quick, full or long)", variable, value))
	}
}

// Size returns the value for the suite that runs. The long suite gets that of the full one.
func Size[T any](quick, full T) T {
	if IsFull() {
		return full
	}
	return quick
}

// IsLong reports whether the long suite runs.
func IsLong() bool { return os.Getenv(variable) == "long" }

// Sizes is like Size, with a third value for the long suite.
func Sizes[T any](quick, full, long T) T {
	if IsLong() {
		return long
	}
	return Size(quick, full)
}

// Sample returns all rows in the full suite, and every nth in the quick one.
func Sample[T any](rows []T, n int) (some []T) {
	for i := 0; i < len(rows); i += Size(n, 1) {
		some = append(some, rows[i])
	}
	return some
}

// Check is rapid.Check with a fixed seed, and with fewer checks in the quick suite. rapid's flags and variables override both.
func Check(t *testing.T, property func(*rapid.T)) {
	t.Helper()
	configureRapid()
	rapid.Check(t, property)
}

// CheckCostly is like Check, and calls t.Parallel. rapid has one number of checks for a whole package, so all but the long suite toss two
// coins, and leave out about three in four. The tosses are rapid's own draws, so that it can still shrink a failure.
func CheckCostly(t *testing.T, property func(*rapid.T)) {
	t.Helper()
	t.Parallel()
	Check(t, func(t *rapid.T) {
		isLeftOut := !IsLong() && (rapid.Bool().Draw(t, "first coin") || rapid.Bool().Draw(t, "second coin"))
		if !isLeftOut {
			property(t)
		}
	})
}

var configureRapid = sync.OnceFunc(func() {
	setRapidDefault("seed", 1)
	checks := Size(16, 100)
	if testing.Short() {
		checks *= 5 // rapid divides the number by 5, which leaves too few for the tests that count their cases.
	}
	setRapidDefault("checks", checks)
})

func setRapidDefault(name string, value int) {
	isGiven := os.Getenv("RAPID_"+strings.ToUpper(name)) != ""
	flag.Visit(func(f *flag.Flag) { isGiven = isGiven || f.Name == "rapid."+name })
	if isGiven {
		return
	}
	if err := flag.Lookup("rapid." + name).Value.Set(strconv.Itoa(value)); err != nil {
		panic("invariant: rapid takes a number: " + err.Error())
	}
}
