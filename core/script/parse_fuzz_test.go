package script_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
)

// No text may cause a panic, and each valid command can be parsed back from its
// text.
func FuzzParseCommand(f *testing.F) {
	for _, v := range script.Verbs() {
		f.Add(v.Example)
	}
	f.Add("run until S1.term = 2 and not (leader = none) within 1.5s")
	f.Add("ask a\n - b\n + c")
	f.Add(`run until any.value("within 1s") = "a log-level=NONE" log-level=INFO within 2s`)
	f.Add("deliver-msgs drop=3 1 type=MsgApp drop=(4, 5) s1")
	f.Add(`propose-conf-change 1 v4 addr="a\`)
	f.Add("add-nodes 1 voters=((((")
	f.Add("propose 1 \"\\x00\"")
	f.Fuzz(func(t *testing.T, line string) {
		e, err := script.ParseCommand(line)
		if err != nil {
			require.Nil(t, e)
			return
		}
		back, err := script.ParseCommand(e.String())
		require.NoError(t, err)
		require.Equal(t, e.String(), back.String())
	})
}

// No text may cause a panic, and formatting a valid script a second time must not
// change it.
func FuzzParse(f *testing.F) {
	f.Add("glassraft 1\nconfig seed=2 prevote=true\n# x\nadd-nodes 3 voters=(1,2,3)\n----\nok\n\ncampaign 1\n")
	f.Add("glassraft 1\nmeanings 1.7\nconfig prevote=true\nadd-nodes 1 prevote=false\nresult Kim\n  campaign 1\n")
	f.Add("crash 1\r\n----\r\n\r\n----")
	f.Add("\ufeffconfig latency-max-us=-1")
	f.Add("propose-conf-change 1 v1=maybe\n# x\n\nv4\n----\nok\n\nprocess-ready\nstabilize 1 1 log-level=(a,b)\ncrash 1 \\")
	f.Add("propose-conf-change 0 000000000000\n0\n----") // only the line ---- makes the 0 an input
	f.Add(lessonWithMoves)
	f.Add("glassraft 1\nsay a\n  # b\n  #2\nreach c\n  # d | safe\nsolution\n\t#\n  heal")
	f.Add("glassraft 1\nsay a\ncard S2 vote\nyou \\\n crash 1\n----\nok\n\nsay b\ncard none\nyou deliver-msgs leader")
	f.Add("glassraft 1\nhide logs requests\nsay a\nshow copies votes\ntry b\n  - c\n    heal\n    outcome d\n  - e\n    heal\nsay f\nshow none")
	f.Fuzz(func(t *testing.T, text string) {
		file, err := script.Parse(text)
		if err != nil {
			require.Nil(t, file)
			return
		}
		require.NoError(t, file.Config.Validate())
		again, err := script.Parse(file.String())
		require.NoError(t, err)
		require.Equal(t, file.Config, again.Config)
		require.Equal(t, file.String(), again.String())
		// The expected outputs must stay with their commands.
		var outputs []string
		for _, c := range file.Commands {
			if c.Expected == nil {
				outputs = append(outputs, "")
				continue
			}
			outputs = append(outputs, *c.Expected)
		}
		once, err := script.Parse(script.WithOutputs(file, outputs))
		require.NoError(t, err)
		require.Equal(t, file.String(), once.String())
	})
}
