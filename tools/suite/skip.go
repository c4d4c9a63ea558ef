package suite

import (
	"flag"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"
)

// FullOnly skips a test in the quick suite, unless -run names it.
func FullOnly(t testing.TB, why string) {
	t.Helper()
	if !IsFull() && !isNamed(t.Name()) {
		t.Skipf("only with %s=full, or if -run names it: %s", variable, why)
	}
}

// LongOnly skips a test in the quick and the full suite, unless -run names it.
func LongOnly(t testing.TB, why string) {
	t.Helper()
	if !IsLong() && !isNamed(t.Name()) {
		t.Skipf("only with %s=long, or if -run names it: %s", variable, why)
	}
}

// FullOnlyPackage is like FullOnly for all tests of a package. Call it first in TestMain. It returns only if tests are to run.
// Otherwise it reports each one as skipped, and exits.
func FullOnlyPackage(m *testing.M, why string) {
	flag.Parse()
	if flag.Lookup("test.list").Value.String() != "" {
		os.Exit(m.Run())
	}
	if IsFull() {
		return
	}
	// Package testing can neither skip all tests nor return their names, so ask this program for them, and run stand-ins.
	names, err := exec.Command(os.Args[0], "-test.list=^(Test|Fuzz|Example)").Output()
	if err != nil {
		panic(err)
	}
	var standIns []testing.InternalTest
	for name := range strings.FieldsSeq(string(names)) {
		if isNamed(name) {
			return
		}
		standIns = append(standIns, testing.InternalTest{Name: name, F: func(t *testing.T) { FullOnly(t, why) }})
	}
	// testing.Main can't write the log for Go's test cache. Without that log, Go doesn't cache the result.
	if err := flag.Set("test.testlogfile", ""); err != nil {
		panic(err)
	}
	testing.Main(regexp.MatchString, standIns, nil, nil)
}

// subtests matches the parts of a pattern for -run that concern subtests.
var subtests = regexp.MustCompile(`/(\([^)]*\)|[^|])*`)

// isNamed reports whether -run selects a test. A pattern that selects every test names none.
func isNamed(test string) bool {
	test, _, _ = strings.Cut(test, "/")
	pattern, err := regexp.Compile(subtests.ReplaceAllString(flag.Lookup("test.run").Value.String(), ""))
	return err == nil && pattern.MatchString(test) && !pattern.MatchString("Test")
}
