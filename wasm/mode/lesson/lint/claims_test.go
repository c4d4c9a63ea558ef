package lint_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/wasm/mode/lesson/lint"
)

// Each name and number in a text must appear in the commands around it.
func TestNamesAndNumbersAreChecked(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct{ say, check, missing string }{
		"a node":              {"S1 leads, not S2.", "expect leader = S1", `"S2"`},
		"every node":          {"S1 and S2 follow.", "expect every.role = follower", ""},
		"a node that crashes": {"S1 has crashed, unlike S2.", "crash 1", `"S2"`},
		"a term":              {"S1 is in term 2, not 3.", "expect S1.term = 2", `"3"`},
		"a part of a number":  {"S1 is in term 2.", "expect S1.term = 12", `"2"`},
		"a time":              {"100 ms later, not 200, all is well.", "run for 100ms\nexpect safe", `"200"`},
		"a distance":          {"S1 is 40 ms further away, not 50.", "distance 1 far", `"50"`},
		"no distance":         {"S1 is 40 ms further away.", "distance 1 near", `"40"`},
		"an index of a log":   {"S1 has index 3, not 4.", "expect S1.log = [1 1 1]", `"4"`},
		"a value":             {"x is 5, not 6.", "expect S1.value(x) = 5", `"6"`},
		"a property":          {"That breaks Election Safety, and not Log Matching.", "expect violated(Election Safety) = 1", `"Log Matching"`},
		"what need not hold":  {"S1 leads.", "expect leader = S1 or leader = S2", `"S1"`},
		"a place to read on":  {"Figure 8 and §5.4 tell more.", "expect safe", ""},
		"an invitation":       {"All is well.\n  Try it yourself: crash S1.", "expect safe", ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			want := ""
			if row.missing != "" {
				want = "line 2: " + row.missing + " is not checked by any command next to this text"
			}
			finding, advice, _ := strings.Cut(unchecked(t, row.say, row.check), "; ")
			require.Equal(t, want, finding)
			require.Equal(t, want != "", strings.Contains(advice, " expect "))
			require.Equal(t, strings.IndexAny(row.missing, "0123456789") == 1, strings.HasPrefix(advice, "write the number as a word"))
		})
	}
}

// Values that a text takes from the run cannot be wrong.
func TestValuesFromTheRunNeedNoCheck(t *testing.T) {
	t.Parallel()
	require.Empty(t, unchecked(t, "S1 leads term {S1.term}.", "expect S1.role = leader"))
	require.NotEmpty(t, unchecked(t, "S1 leads term 2.", "expect S1.role = leader"))
}

// "x = 1" may name a write that has not taken effect.
func TestAnEarlierWriteCanBeNamed(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct {
		request, say, check string
		passes              bool
	}{
		"it is lost":           {"set x 7", "x = 7 is gone.", "expect S1.value(x) = none", true},
		"it is overwritten":    {"set x 7", "x = 7 is gone.", "expect every.value(x) = 8", true},
		"another value":        {"set x 17", "x = 7 is gone.", "expect S1.value(x) = none", false},
		"another key":          {"set y 7", "x = 7 is gone.", "expect S1.value(x) = none", false},
		"nothing looks at x":   {"set x 7", "x = 7 is gone.", "expect S1.value(y) = none", false},
		"it is proposed later": {"set y 8", "x = 7 is gone.", "expect S1.value(x) = none\nsay Well.\npropose 1 set x 7", false},
		"the number elsewhere": {"set x 7", "x = 7 is gone from term 7.", "expect S1.value(x) = none", false},
	} {
		complaints := unchecked(t, "Well.\npropose 1 "+row.request+"\nsay Then.\nsay "+row.say, row.check)
		require.Equal(t, row.passes, complaints == "", name)
	}
}

// unchecked returns the complaints about a sentence that is followed by the commands in check.
func unchecked(t *testing.T, say, check string) string {
	t.Helper()
	file, err := script.Parse("glassraft 1\nsay " + say + "\n" + check + "\n")
	require.NoError(t, err)
	var list []string
	for _, f := range lint.Lesson(file) {
		if strings.Contains(f.Text, "is not checked") {
			list = append(list, f.String())
		}
	}
	return strings.Join(list, "\n")
}
