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

// IsFull reports whether the full suite runs. Call it while a test runs: Go's test cache doesn't notice a variable that is read earlier.
// TestMain may call it to return without running the tests, because Go doesn't cache that result.
func IsFull() bool {
	switch value := os.Getenv(variable); value {
	case "", "quick":
		return false
	case "full":
		return true
	default: // A typo must not silently select the quick suite.
		panic(fmt.Sprintf("%s=%s (want quick or full)", variable, value))
	}
}

// FullOnly skips a test in the quick suite.
func FullOnly(t testing.TB, why string) {
	t.Helper()
	if !IsFull() {
		t.Skipf("only with %s=full: %s", variable, why)
	}
}

// Size returns the value for the suite that runs.
func Size[T any](quick, full T) T {
	if IsFull() {
		return full
	}
	return quick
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

// CheckCostly is like Check, and calls t.Parallel. rapid has one number of checks for a whole package, so the quick suite tosses two
// coins, and leaves out about three in four. The tosses are rapid's own draws, so that it can still shrink a failure.
func CheckCostly(t *testing.T, property func(*rapid.T)) {
	t.Helper()
	t.Parallel()
	Check(t, func(t *rapid.T) {
		isLeftOut := !IsFull() && (rapid.Bool().Draw(t, "first coin") || rapid.Bool().Draw(t, "second coin"))
		if !isLeftOut {
			property(t)
		}
	})
}

var configureRapid = sync.OnceFunc(func() {
	setRapidDefault("seed", 1)
	setRapidDefault("checks", Size(16, 100))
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
