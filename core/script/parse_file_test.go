package script_test

import (
	"encoding/binary"
	"strings"
	"testing"
	"unicode/utf16"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/script"
)

// stated is a command with its comment and expected output.
type stated struct {
	line     int
	comment  string
	action   string
	expected *string
}

func TestFilesThatAreScripts(t *testing.T) {
	t.Parallel()
	const crash = "crash 1"
	tests := []struct {
		name, text string
		want       []stated
		closing    string
	}{
		{"empty", "", nil, ""},
		{"only empty lines", "\n  \n\t\n", nil, ""},
		{"only a comment", "# nothing\n", nil, "# nothing\n"},
		{"only a version", "glassraft 1\n", nil, ""},
		{"a version with spaces", "  glassraft   1  \ncrash 1", []stated{{line: 2, action: crash}}, ""},
		{"a version after a comment", "# why\nglassraft 1\ncrash 1", []stated{{line: 3, comment: "# why\n", action: crash}}, ""},
		{"no line end", "crash 1", []stated{{line: 1, action: crash}}, ""},
		{"empty lines between", "\ncrash 1\n\n\nrestart 1\n", []stated{{line: 2, action: crash}, {line: 5, action: "restart 1"}}, ""},
		{"line ends of Windows", "glassraft 1\r\n# why\r\ncrash 1\r\n----\r\nok\r\n\r\n", []stated{{line: 3, comment: "# why\n", action: crash, expected: new("ok\n")}}, ""},
		{"a byte order mark", "\ufeffglassraft 1\ncrash 1\n", []stated{{line: 2, action: crash}}, ""},
		{"comments", "# one\n\n  # two\ncrash 1\n# three\n", []stated{{line: 4, comment: "# one\n# two\n", action: crash}}, "# three\n"},
		{"a long line", "crash 1 \\\n  how=torn \\\n keep=1\nrestart 1", []stated{{line: 1, action: "crash 1 how=torn keep=1"}, {line: 4, action: "restart 1"}}, ""},
		{"a long line that ends with the file", "crash 1 \\", []stated{{line: 1, action: crash}}, ""},
		{"an output", "crash 1\n----\nS1 crashed\nand more\n\nrestart 1\n", []stated{{line: 1, action: crash, expected: new("S1 crashed\nand more\n")}, {line: 6, action: "restart 1"}}, ""},
		{"an output to the end", "crash 1\n----\nS1 crashed", []stated{{line: 1, action: crash, expected: new("S1 crashed\n")}}, ""},
		{"an output of nothing", "crash 1\n----\n\n", []stated{{line: 1, action: crash, expected: new("")}}, ""},
		{"an output behind an empty line", "crash 1\n\n----\nok\n", []stated{{line: 1, action: crash, expected: new("ok\n")}}, ""},
		{"an output like a command", "crash 1\n----\nrestart 1\n# no comment\n", []stated{{line: 1, action: crash, expected: new("restart 1\n# no comment\n")}}, ""},
		{"an output with empty lines", "crash 1\n----\n----\na\n\nb\n----\n----\n\nrestart 1\n", []stated{{line: 1, action: crash, expected: new("a\n\nb\n")}, {line: 10, action: "restart 1"}}, ""},
		{"changes below", "propose-conf-change 1 v1=true\nv4\n----\nok\n", []stated{{line: 1, action: "propose-conf-change 1 v4 v1=true", expected: new("ok\n")}}, ""},
		{"changes on two lines", "glassraft 1\npropose-conf-change 1\nv4 l5\nr1\ncrash 1", []stated{{line: 2, action: "propose-conf-change 1 v4 l5 r1"}, {line: 5, action: crash}}, ""},
		{"no changes", "propose-conf-change 1\n\n----\nok\n", []stated{{line: 1, action: "propose-conf-change 1", expected: new("ok\n")}}, ""},
		{"words on two lines", "say One.\n  Two.\n\tThree.\ncrash 1\n", []stated{{line: 1, action: "say One.\n  Two.\n  Three."}, {line: 4, action: crash}}, ""},
		{"a question", "ask Who?\n  - S1\n  + S2\n", []stated{{line: 1, action: "ask Who?\n  - S1\n  + S2"}}, ""},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			f, err := script.Parse(test.text)
			require.NoError(t, err)
			if f.Interaction {
				require.Equal(t, script.InteractionConfig(), f.Config)
			} else {
				require.Equal(t, core.Defaults(), f.Config)
			}
			require.Equal(t, !strings.Contains(test.text, "glassraft"), f.Interaction)
			var got []stated
			for _, c := range f.Commands {
				got = append(got, stated{c.Line, c.Comment, c.Action.String(), c.Expected})
			}
			require.Equal(t, test.want, got)
			require.Equal(t, test.closing, f.Closing)
		})
	}
}

func TestFilesThatAreNot(t *testing.T) {
	t.Parallel()
	tests := []struct{ name, text, want string }{
		{"a slip", "\n# hm\ncamapign 1\n", `script:3: unknown command "camapign" (did you mean campaign?)`},
		{"a slip before the events", "confg seed=1\n", `script:1: unknown command "confg" (did you mean config?)`},
		{"an event that is wrong", "crash 1\ntick\n", "script:2: tick: the node is missing; write it like this: tick 1 count=150"},
		{"another version", "glassraft 2\n", `script:1: unknown script version "2"; the first line must be "glassraft 1"`},
		{"no version", "glassraft\n", `script:1: unknown script version ""; the first line must be "glassraft 1"`},
		{"a version that comes late", "crash 1\nglassraft 1\n", `script:2: "glassraft 1" must be the first line and appear only once; move or remove this line`},
		{"two versions", "glassraft 1\nglassraft 1\n", `script:2: "glassraft 1" must be the first line and appear only once; move or remove this line`},
		{"a configuration that comes late", "crash 1\nconfig seed=1\n", "script:2: config: move this line up to line 1, because config must come before all other commands"},
		{"a bad option", "config sede=1\n", `script:1: config: unknown option "sede" (did you mean seed?)`},
		{"nothing like an option", "config wobble=1\n", `script:1: config: unknown option "wobble"; for a list, run glassraft play -language config, or see "The script language" in the manual`},
		{"spaces in an option", "config seed = 5\n", "script:1: config: remove the spaces around the equals sign, as in seed=7"},
		{"a bad seed", "config seed=x\n", `script:1: config: seed cannot be "x"; expected a whole number`},
		{"a bad time", "config tick-us=1ms\n", `script:1: config: tick-us cannot be "1ms"; expected a whole number of microseconds without a unit, as in tick-us=1000`},
		{"a bad value", "config inflight=x\n", `script:1: config: inflight cannot be "x"; expected a whole number`},
		{"a configuration that no run can have", "glassraft 1\nconfig heartbeat-tick=500\n", "script:2: config: election-tick (150) must be greater than heartbeat-tick (500)"},
		{"an output with empty lines that never ends", "crash 1\n----\n----\na\n\nrestart 1\n", "script:1: the expected output begins with two ---- lines, but is not closed; add two ---- lines after it"},
		{"an output with empty lines that ends half", "glassraft 1\ncrash 1\n----\n----\na\n\n----\n", "script:2: the expected output begins with two ---- lines, but is not closed; add two ---- lines after it"},
		{"an option twice", "glassraft 1\nconfig seed=1 seed=2\n", `script:2: config: the option "seed" is given twice; remove one`},
		{"an option on two lines", "glassraft 1\nconfig seed=1\nconfig prevote=true seed=1\n", `script:3: config: the option "seed" is given twice; remove one`},
		{"a word that is nearly one", "glassraft 1\nconfig read-only=saef\n", `script:2: config: the option read-only cannot be "saef" (did you mean safe?)`},
		{"a line without end", "glassraft 1\n" + strings.Repeat("\\\n", script.LineBytesMax+5), "script:2: the line is 262209 bytes long; shorten it to at most 262208"},
		{"a separator out of place", "crash 1\n\n----\n\n----\n", `script:5: unknown command "----"; common ones are add-nodes, campaign, propose, crash, run, expect and say, and "The script language" in the manual lists them all`},
		{"a book", strings.Repeat("#", script.BytesMax+1), "the script is too large; it can be up to 4 MiB"},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			f, err := script.Parse(test.text)
			require.EqualError(t, err, test.want)
			require.Nil(t, f)
		})
	}
}

func TestSpansAreWhereCommandsStand(t *testing.T) {
	t.Parallel()
	f, err := script.Parse("glassraft 1\n# words\ncrash 1\n\nsay one\n  two\n\n----\n----\na\n\nb\n----\n----\nheal \\\n\ntick 1\n----\nok")
	require.NoError(t, err)
	for i, want := range [][3]int{{2, 3, 3}, {4, 7, 14}, {14, 16, 16}, {16, 17, 19}} {
		first, end, outputEnd := f.Span(i)
		require.Equal(t, want, [3]int{first, end, outputEnd}, i)
		require.Equal(t, f.Commands[i].Line-1, first)
	}
}

// replacing returns a function that replaces a text.
func replacing(old, by string) func(string) string {
	return func(text string) string { return strings.ReplaceAll(text, old, by) }
}

// Editors, web pages, word processors and spreadsheets change a script when people save or
// copy it. It means the same afterwards.
func TestFilesAsPeopleSaveThem(t *testing.T) {
	t.Parallel()
	const text = "glassraft 1\n# S1 – “alone”\nadd-nodes 1 voters=(1)\n\ncampaign 1\n\nsay One.\n  Two “words”.\nexpect S1.role = candidate\n"
	plain, err := script.Parse(text)
	require.NoError(t, err)
	played, err := script.Run(plain)
	require.NoError(t, err)
	for _, row := range []struct {
		name   string
		change func(string) string
		whole  bool // outputs are written in the same way
	}{
		{"a byte order mark", func(s string) string { return "\ufeff" + s }, true},
		{"UTF-16 of Windows", func(s string) string { return utf16Of("\ufeff"+s, false) }, true},
		{"UTF-16, the high byte first", func(s string) string { return utf16Of("\ufeff"+s, true) }, true},
		{"line ends of Windows", replacing("\n", "\r\n"), true},
		{"line ends converted twice", replacing("\n", "\r\r\n"), true},
		{"line ends of old programs", replacing("\n", "\r"), true},
		{"spaces of web pages", replacing(" ", "\u00a0"), false},
		{"narrow spaces", replacing(" ", "\u202f"), false},
		{"invisible characters", replacing("\n", "\u200b\n\ufeff"), false},
		{"spaces at the end of each line", replacing("\n", " \t\n"), false},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			file, err := script.Parse(row.change(text))
			require.NoError(t, err)
			require.Equal(t, plain.String(), file.String())
			require.Equal(t, strings.Count(text, "\n"), strings.Count(file.Text(), "\n"))
			result, err := script.Run(file)
			require.NoError(t, err)
			if row.whole {
				require.Equal(t, played.Text, result.Text)
				require.Equal(t, row.change(played.Text), result.Content)
			}
			again, err := script.Parse(result.Content)
			require.NoError(t, err)
			second, err := script.Run(again)
			require.NoError(t, err)
			require.Empty(t, second.Differences)
			require.Equal(t, result.Content, second.Content)
		})
	}
}

func utf16Of(text string, bigEndian bool) string {
	var content []byte
	for _, unit := range utf16.Encode([]rune(text)) {
		if bigEndian {
			content = binary.BigEndian.AppendUint16(content, unit)
		} else {
			content = binary.LittleEndian.AppendUint16(content, unit)
		}
	}
	return string(content)
}

// What a program replaced while somebody typed is not guessed: the error says what to write.
func TestCharactersThatCommandsDoNotHave(t *testing.T) {
	t.Parallel()
	const unmarked = "the file is in UTF-16 without a byte order mark; save it as UTF-8"
	for _, row := range []struct{ name, text, want string }{
		{"a long dash in a verb", "glassraft 1\nadd–nodes 3\n", "script:2: column 4: replace – (U+2013) with a plain -"},
		{"a dash for an answer", "glassraft 1\nask Who?\n  – S1\n  + S2\n", "script:3: column 3: replace – (U+2013) with a plain -"},
		{"a separator that became dashes", "glassraft 1\ncrash 1\n——\nok\n", "script:3: column 1: replace — (U+2014) with a plain -"},
		{"quotes in a condition", "glassraft 1\nexpect any.value(x) = “5 apples”\n", `script:2: column 23: replace “ (U+201C) with a plain "`},
		{"quotes around one word", "glassraft 1\nexpect any.value(x) = „5“\n", `script:2: column 23: replace „ (U+201E) with a plain "`},
		{"quotes in an argument", "glassraft 1\nadd-nodes 1 content=“a b”\n", `script:2: column 21: replace “ (U+201C) with a plain "`},
		{"full-width characters", "glassraft 1\nadd-nodes 3 voters=（1,2,3）\n", "script:2: column 20: replace （ (U+FF08) with a plain ("},
		{"a capital letter", "glassraft 1\nCampaign 1\n", `script:2: commands are lower case; replace "Campaign" with campaign`},
		{"a capital letter at the beginning", "Glassraft 1\n", `script:1: commands are lower case; replace "Glassraft" with glassraft`},
		{"capital letters", "glassraft 1\nADD-NODES 3 VOTERS=(1,2,3)\n", `script:2: commands are lower case; replace "ADD-NODES" with add-nodes`},
		{"capital letters in an argument", "glassraft 1\nadd-nodes 3 VOTERS=(1,2,3)\n", `script:2: add-nodes: unknown argument "VOTERS" (did you mean voters?)`},
		{"a cell of a spreadsheet", "glassraft 1\n\"add-nodes 3 voters=(1,2,3)\"\n", "script:2: the line is in quotes, perhaps because a spreadsheet saved it; remove the quotes, or save the script as plain text"},
		{"a sentence", "glassraft 1\nsay One.\nRead what S1’s log says.\n", `script:3: unknown command "Read"; if this line belongs to the say, ask or try above, indent it and leave no empty line before it`},
		{"a code page", "glassraft 1\n# Z\xfcrich\n", "script:2: column 4: byte 0xfc is not valid UTF-8; save the file as UTF-8"},
		{"a picture", "\x89PNG\r\n\x1a\n\x00\x00", "binary data, not text"},
		{"bytes", "\x00\x01", "binary data, not text"},
		{"half a character", "\xff\xfeg\x00l\x00a", "binary data, not text"},
		{"UTF-16 without a mark", utf16Of("# é\nglassraft 1\n", false), unmarked},
		{"the same, the high byte first", utf16Of("glassraft 1\n", true), unmarked},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			_, err := script.Parse(row.text)
			require.EqualError(t, err, row.want)
		})
	}
}

// Outputs that only differ in spaces at the end of a line are the same, and stay as they are.
func TestTrailingSpacesDoNotCount(t *testing.T) {
	t.Parallel()
	text := "glassraft 1\r\nadd-nodes 1 voters=(1) \r\n----\nINFO 1 switched to configuration voters=(1)  \r\nINFO 1 became follower at term 0\t\nINFO newRaft 1 [peers: [1], term: 0, commit: 0,\u00a0applied: 0, lastindex: 0, lastterm: 0]\r\n\r\ncrash 2\n----\nok\n"
	file, err := script.Parse(text)
	require.NoError(t, err)
	result, err := script.Run(file)
	require.NoError(t, err)
	require.Len(t, result.Differences, 1)
	require.Equal(t, 8, result.Differences[0].Line)
	require.Equal(t, strings.Replace(text, "----\nok\n", "----\r\nerror: crash 2: there is no S2; the only node is S1\r\n", 1), result.Content)
}

func TestOnlyTheFirstCommandTellsAnInteractionScript(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]bool{
		"glassraft 1\n":                    false,
		"# a comment\n\n  glassraft 1\n":   false,
		"add-nodes 1\n----\nglassraft 1\n": true,
		"# glassraft 1\n":                  true,
	} {
		require.Equal(t, want, script.IsInteraction(text), text)
	}
}

func TestOnlyMembershipChangesContinueAProposal(t *testing.T) {
	t.Parallel()
	const proposal = "glassraft 1\npropose-conf-change 1\n"
	f, err := script.Parse(proposal + "v4 l5\nr1 u2\n")
	require.NoError(t, err)
	require.Len(t, f.Commands, 1)
	require.Equal(t, "v4 l5 r1 u2", f.Events()[0].(core.ProposeConfChange).Change.Changes)

	for line, want := range map[string]string{
		"v":                     "script:3: unknown command",
		"v4x":                   "script:3: unknown command",
		"v4 x5":                 "script:3: unknown command",
		"v99999999999999999999": "script:2: propose-conf-change: ",
	} {
		_, err := script.Parse(proposal + line + "\n")
		require.ErrorContains(t, err, want, line)
	}
}
