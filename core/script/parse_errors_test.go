package script_test

import (
	"cmp"
	"errors"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/script"
)

// The line and the argument of an error can be read from its fields.
func TestErrorsNameTheLineAndTheArgument(t *testing.T) {
	t.Parallel()
	for command, argument := range map[string]string{
		"clock 1 fast":                      "speed",
		"clock x 50%":                       "node",
		"clock":                             "node",
		"disk 1 50":                         "speed",
		"tick 1 count=x":                    "count",
		"tick 1 cuont=2":                    "cuont",
		"deliver 1":                         "message",
		"restart 1 prevote=maybe":           "prevote",
		"transfer-leadership from=1":        "to",
		"send-snapshot 1":                   "receiver",
		"add-clients 2 reads=x":             "reads",
		"add-nodes 1 voters=(x)":            "voters",
		"propose 1":                         "request",
		"propose-conf-change 1 w4":          "changes",
		"propose-conf-change 1 transition=": "transition",
		"partition 1 | x":                   "group",
		"wait until-us=x":                   "until-us",
		"crash 1 how=badly":                 "how",
		"hostility mild":                    "hostility",
		"hostility rough for=x":             "for",
		"run for x":                         "time",
		"run until leader = none within x":  "within",
		"run until leader =":                "condition",
		"run for 1s log-level=loud":         "log-level",
		"expect leader =":                   "condition",
		"level hard":                        "level",
		"camapign 1":                        "",
		"campaign 1 2":                      "",
	} {
		_, err := script.Parse("glassraft 1\n\n" + command + "\n")
		at, is := errors.AsType[script.LineError](err)
		require.True(t, is, command)
		require.Equal(t, 3, at.Line, command)
		require.Equal(t, "script:3: "+at.Err.Error(), err.Error())
		about, _ := errors.AsType[core.ArgumentError](err)
		require.Equal(t, argument, about.Argument, "%v", err)
	}
}

// Each command can also be created from separate arguments, which need no quotes.
func TestActionsOfArguments(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		verb      string
		arguments map[string]string
		want      string
	}{
		{"power-cut", nil, "power-cut"},
		{"clock", map[string]string{"node": " 2 ", "speed": "50%"}, "clock 2 50%"},
		{"disk", map[string]string{"node": "S2", "speed": "hang"}, "disk 2 hang"},
		{"tick", map[string]string{"node": "1", "count": ""}, "tick 1 count=1"},
		{"read", map[string]string{"node": "1", "key": `"a" log-level=none`}, `read 1 "\"a\" log-level=none"`},
		{"propose", map[string]string{"node": "1", "request": `set "a b" ""`}, `propose 1 "set \"a b\" \"\""`},
		{"propose-conf-change", map[string]string{"node": "1", "changes": "v4  r2", "transition": "explicit"}, "propose-conf-change 1 v4 r2 transition=explicit"},
		{"propose-conf-change", map[string]string{"node": "1"}, "propose-conf-change 1"},
		{"restart", map[string]string{"node": "1", "prevote": "true"}, "restart 1 prevote=true"},
		{"link", map[string]string{"loss": "5%"}, "link loss=5%"},
		{"link", map[string]string{"from": "1", "to": "2", "loss": "5%"}, "link 1 2 loss=5%"},
		{"heal", map[string]string{"from": "1", "to": "2"}, "heal 1 2"},
		{"partition", map[string]string{"group": "1, 2 | 3"}, "partition 1,2 | 3"},
		{"add-nodes", map[string]string{"count": "3", "voters": "1,2,3"}, "add-nodes 3 voters=(1,2,3)"},
		{"transfer-leadership", map[string]string{"from": "1", "to": "2"}, "transfer-leadership from=1 to=2"},
		{"process-ready", map[string]string{"node": "1"}, "process-ready 1"},
		{"deliver", map[string]string{"message": "1.2"}, "deliver 1.2"},
		{"deliver-msgs", map[string]string{"node": "1", "drop": "(2,3)"}, "deliver-msgs drop=(2,3) 1"},
		{"hostility", map[string]string{"hostility": "rough", "for": "5s", "seed": "1"}, "hostility rough for=5000ms seed=1"},
		{"run", map[string]string{"time": "5s"}, "run for 5000ms"},
		{"run", map[string]string{"condition": `any.value("k") = " within 2s"`, "within": "1s"}, `run until any.value(k) = " within 2s" within 1000ms`},
		{"title", map[string]string{"title": "A  title"}, "title A title"},
	} {
		action, err := script.NewAction(row.verb, row.arguments)
		require.NoError(t, err, row.want)
		require.Equal(t, row.want, action.String())
		require.Equal(t, parsed(t, row.want), action)
	}
	for _, row := range []struct {
		verb           string
		arguments      map[string]string
		argument, want string
	}{
		{"clock", map[string]string{"node": "1"}, "speed", "the speed is missing"},
		{"clock", map[string]string{"node": "1", "speed": " "}, "speed", "the speed is missing"},
		{"clock", map[string]string{"node": "1", "speed": "50%", "how": "x"}, "how", `unexpected "how"`},
		{"restart", map[string]string{"node": "1", "prevoet": "true"}, "prevoet", `unknown argument "prevoet" (did you mean prevote?)`},
		{"run", map[string]string{"time": "1s", "within": "2s"}, "within", `unexpected "within"`},
		{"run", map[string]string{"within": "2s"}, "condition", "the condition is missing; write one such as leader = S1"},
		{"camapign", nil, "", `unknown command "camapign" (did you mean campaign?)`},
	} {
		_, err := script.NewAction(row.verb, row.arguments)
		require.EqualError(t, err, row.want)
		about, _ := errors.AsType[core.ArgumentError](err)
		require.Equal(t, row.argument, about.Argument)
	}
}

// The arguments of NewAction have the names that errors use.
func TestArgumentsAreNamedAsInErrors(t *testing.T) {
	t.Parallel()
	for _, v := range script.Verbs() {
		if _, err := script.NewAction(v.Name, nil); err != nil {
			about, is := errors.AsType[core.ArgumentError](err)
			require.True(t, is, v.Name)
			require.Regexp(t, `^(the (argument |number of )?|a )"?`+about.Argument+`("? node)? is missing`, err.Error(), v.Name)
		}
	}
}

func TestCommonSlipsInALessonComeWithTheirCure(t *testing.T) {
	t.Parallel()
	for text, cure := range map[string]string{
		"say It is\nnow over.":                    "if this line continues the text above, indent it",
		"say It is\n# Is it?\n  now over.":        "indent the comment above too",
		"ask Who?\n  + a\n  - b\nwhy So.":         "indent it",
		"ask Who?\n- a\n+ b":                      "indent every line below the question",
		"ask Who?\n  - a\n  - b":                  "begin the right one with +",
		"ask Who\n  leads?\n  + a\n  - b":         "move it to the end of the line above",
		"ask Who?\n  + a\n  - b | leaders == 2":   `in the condition of "b": leaders cannot be followed by "=="`,
		"you campaign 1\nsay Well.":               `remove the word "you"`,
		"say Well.\nyou run for 1s":               `remove the word "you"`,
		"say Well.\nyou heal\nyou heal\nyou heal": "add a say above this line",
	} {
		_, err := script.Parse("glassraft 1\n" + text)
		require.ErrorContains(t, err, cure, text)
	}
}

// A newcomer's line leads to a line that works.
func TestAdviceLeadsToAValidCommand(t *testing.T) {
	t.Parallel()
	for _, row := range []struct{ wrong, advice, right string }{
		{"write 1 x=5", "propose 1 set x 5", ""},
		{"Time out S1", "campaign 1", ""},
		{"time-out S1", "campaign 1", ""},
		{"isolate 1", "partition 1", ""},
		{"cut off 1", "partition 1", ""},
		{"kill 1", "crash 1", ""},
		{"freeze 1", "pause 1", ""},
		{"read x", "read 2 x", ""},
		{"propose set x 5", "propose 1 set x 5", ""},
		{"heal all", "heal", ""},
		{"wait 1s", "run for 1s", ""},
		{"run 1s", "run for 1s", ""},
		{"add-nodes 3 voters = (1,2,3)", "add-nodes 3 voters=(1,2,3)", ""},
		{"campaign 1 # now", "a comment needs a line of its own", "# now\ncampaign 1"},
		{"expect x = 5", "S1.value(x)", "expect S1.value(x) = 5"},
		{"expect S2.room = none", "S2.value(room)", "expect S2.value(room) = none"},
		{"run until S2 is leader", "leader = S2", "run until leader = S2"},
	} {
		_, err := script.Parse("glassraft 1\n" + row.wrong)
		require.ErrorContains(t, err, " "+row.advice, row.wrong)
		require.NotContains(t, err.Error(), "did you mean", row.wrong)
		_, err = script.Parse("glassraft 1\n" + cmp.Or(row.right, row.advice))
		require.NoError(t, err, row.wrong)
	}
}

// The parser rewords the errors of package core about a value, but still wraps them.
func TestRewordedErrorsKeepTheirKind(t *testing.T) {
	t.Parallel()
	for _, line := range []string{"clock 1 50", "deliver 17", "crash 1 how=hard", "hostility mild", "propose-conf-change 1 x4", "deliver 17 # why"} {
		_, err := script.ParseCommand(line)
		require.ErrorIs(t, err, core.ErrMalformed, line)
		require.NotContains(t, err.Error(), core.ErrMalformed.Error(), line)
	}
}

func TestASentenceIsNotMistakenForAButton(t *testing.T) {
	t.Parallel()
	for _, line := range []string{"Time passes.", "Make a guess before you go on", "Write down the term."} {
		_, err := script.Parse("glassraft 1\nsay Look at the nodes.\n" + line + "\n")
		require.ErrorContains(t, err, "indent it", line)
		require.NotContains(t, err.Error(), "write it like this", line)
	}
}

func TestAButtonAfterYouLeadsToItsCommand(t *testing.T) {
	t.Parallel()
	_, err := script.Parse("glassraft 1\nsay Write something.\nyou write 1 x=5\n")
	require.ErrorContains(t, err, "propose 1 set x 5")
}

// The reference states these defaults in prose, so TestDocumentedDefaultsChangeNothing doesn't see them.
func TestDefaultsStatedInProse(t *testing.T) {
	t.Parallel()
	for line, option := range map[string]string{"tick 1": " count=1", "quiet all": " faultless=false", "report-snapshot 1 2": " delivered=false", "restore-disk 1": " copy=0"} {
		without, err := script.ParseCommand(line)
		require.NoError(t, err)
		with, err := script.ParseCommand(line + option)
		require.NoError(t, err)
		require.Equal(t, without, with)
	}
}
