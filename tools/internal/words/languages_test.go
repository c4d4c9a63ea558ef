package words_test

import (
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"glassraft/tools/internal/words"
	"glassraft/web"
)

// The translations in the repository fit their originals. TestLanguagesThatAreNotInStep shows how this can fail.
func TestTheTranslationsAreInStep(t *testing.T) {
	t.Parallel()
	_, err := words.Languages(web.Words)
	require.NoError(t, err)
}

const lesson = "glassraft 1\ntitle One\nadd-nodes 1 voters=(1)\nsay It waits.\n"

func files(more map[string]string) fstest.MapFS {
	fs := fstest.MapFS{
		"page.words":      {Data: []byte("# What the page says.\n\nStop\n{1} votes for {2}.\n")},
		"lessons/one.txt": {Data: []byte(lesson)},
	}
	for name, text := range more {
		fs[name] = &fstest.MapFile{Data: []byte(text)}
	}
	return fs
}

func TestLanguages(t *testing.T) {
	t.Parallel()
	got, err := words.Languages(files(nil))
	require.NoError(t, err)
	require.Empty(t, got)
	got, err = words.Languages(files(map[string]string{
		"page.de.words":           "{1} votes for {2}.\n= Für {2} stimmt {1}.\n\nStop\n= Halt\n",
		"lessons/one.de.words":    "title One\n= Eins\nsay It waits.\n= Er wartet.\n",
		"lessons/one.pt-BR.words": "title One\n= Um\nsay It waits.\n= Ele espera.\n",
	}))
	require.NoError(t, err)
	require.Equal(t, map[string]map[string]string{
		"de":    {"{1} votes for {2}.": "Für {2} stimmt {1}.", "Stop": "Halt", "One": "Eins", "It waits.": "Er wartet."},
		"pt-BR": {"One": "Um", "It waits.": "Ele espera."},
	}, got)
}

// A text that contains values from the run is looked up as the reader sees it.
func TestTranslatedTextsHaveTheValuesOfTheRun(t *testing.T) {
	t.Parallel()
	got, err := words.Languages(files(map[string]string{
		"lessons/one.txt": "glassraft 1\nadd-nodes 1 voters=(1)\ncampaign 1\nstabilize\nsay S1 leads term {S1.term}.\n  It has {S1.last} entry.\nask Who leads term {S1.term}?\n  + S1 | S1.term = 1\n  - nobody | S1.term = 2\n    why {leader} won.\nreach Down | not S1.up\nhint Crash it.\n",
		"lessons/one.de.words": "say S1 leads term {S1.term}.\n= Amtszeit {S1.term} führt S1\nsay It has {S1.last} entry.\n= Einträge: {S1.last}\nask Who leads term {S1.term}?\n= Wer führt {S1.term}?\n+ S1\n= S1\n- nobody\n= niemand\n" +
			"why {leader} won.\n= {leader} gewann.\nreach Down\n= Aus\nhint Crash it.\n= Schalte ihn ab.\n",
	}))
	require.NoError(t, err)
	require.Equal(t, "Amtszeit 1 führt S1", got["de"]["S1 leads term 1."])
	require.Equal(t, "Einträge: 1", got["de"]["It has 1 entry."])
	require.Equal(t, "Wer führt 1?", got["de"]["Who leads term 1?"])
	require.Equal(t, "S1 gewann.", got["de"]["S1 won."])
	require.Equal(t, "Aus", got["de"]["Down"])
}

func TestLanguagesThatAreNotInStep(t *testing.T) {
	t.Parallel()
	const vote, stop = "{1} votes for {2}.\n= {1} stimmt für {2}.\n", "Stop\n= Halt\n"
	for name, row := range map[string]struct{ file, text, want string }{
		"a piece is missing":      {"page.de.words", stop, `page.de.words: "{1} votes for {2}." has no translation`},
		"a piece too many":        {"page.de.words", vote + stop + "Go\n= Los\n", `line 5: the page does not say "Go"`},
		"a piece twice":           {"page.de.words", vote + stop + stop, `line 6: "Stop" is translated twice`},
		"nothing below a piece":   {"page.de.words", "Stop\n" + vote, "line 2: want"},
		"nothing above":           {"page.de.words", "= Halt\n", `line 1: no text above the translation "= Halt"`},
		"nothing is said":         {"page.de.words", vote + "Stop\n= \n", `line 4: the translation of "Stop" is empty`},
		"a value is lost":         {"page.de.words", "{1} votes for {2}.\n= {1} stimmt.\n" + stop, `line 2: the values [{1} {2}] of "{1} votes for {2}." became [{1}] in "{1} stimmt."`},
		"a piece that was edited": {"page.de.words", vote + "Stpo\n= Halt\n", `line 3: the page does not say "Stpo" (did you mean "Stop"?)`},
		"another encoding":        {"page.de.words", vote + "Stop\n= \xe4\n", "page.de.words: want the encoding UTF-8"},
		"another suffix":          {"lessons/one.de.word", "title One\n= Eins\n", "lessons/one.de.word: want the name of a lesson (.txt) or of a translation (.words)"},
		"in the wrong folder":     {"one.de.words", "title One\n= Eins\n", "one.txt"},
		"a language too long":     {"page.deut.words", "", `got "deut"`},
		"a lesson in other steps": {"lessons/one.de.words", "title One\n= Eins\n", `lessons/one.de.words: nothing stands for line 4 of the lesson: "say It waits."`},
		"another lesson":          {"lessons/one.de.words", "title Won\n= Eins\n", `lessons/one.de.words: line 1: "title Won" is not what line 2 of the lesson says: "title One"`},
		"no such lesson":          {"lessons/two.de.words", "title Two\n", "lessons/two.txt"},
		"no language":             {"lessons/one.words", "", `lessons/one.words: want a language in its name, as in page.de.words or page.pt-BR.words, got ""`},
		"a language of nobody":    {"lessons/one.XX!.words", "", `want a language in its name, as in page.de.words or page.pt-BR.words, got "XX!"`},
		"a language in capitals":  {"page.DE.words", "", `got "DE"`},
		"two languages":           {"page.de.fr.words", "", `got "de.fr"`},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			_, err := words.Languages(files(map[string]string{row.file: row.text}))
			require.ErrorContains(t, err, row.want)
		})
	}
	_, err := words.Languages(fstest.MapFS{})
	require.Error(t, err)
}

// Editors on Windows may end lines with \r\n and begin the file with a byte order mark.
func TestLanguagesFromWindows(t *testing.T) {
	t.Parallel()
	got, err := words.Languages(files(map[string]string{"page.de.words": "\ufeff{1} votes for {2}.\r\n= {1} stimmt für {2}.\r\n\r\nStop\r\n= Halt\r\n"}))
	require.NoError(t, err)
	require.Equal(t, map[string]map[string]string{"de": {"{1} votes for {2}.": "{1} stimmt für {2}.", "Stop": "Halt"}}, got)
}

// If two files translated the same text differently, the page would show one of the two in both places.
func TestATextHasOneTranslation(t *testing.T) {
	t.Parallel()
	const one, page = "title One\n= Eins\nsay It waits.\n= Er wartet.\n", "Stop\n= Halt\n{1} votes for {2}.\n= {1} stimmt für {2}.\n"
	for name, row := range map[string]struct{ lesson, words, want string }{
		"the same in both":   {"title One\n", "title One\n= Eins\n", ""},
		"another":            {"title One\n", "title One\n= Einer\n", `words: lessons/two.de.words: "One" is translated as "Einer" here, and as "Eins" in lessons/one.de.words: want one translation for each text`},
		"other than a piece": {"title Stop\n", "title Stop\n= Stopp\n", `words: page.de.words: "Stop" is translated as "Halt" here, and as "Stopp" in lessons/two.de.words: want one translation for each text`},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			_, err := words.Languages(files(map[string]string{
				"page.de.words": page, "lessons/one.de.words": one, "lessons/two.txt": "glassraft 1\n" + row.lesson, "lessons/two.de.words": row.words,
				"lessons/two.fr.words": row.lesson + "= Autre\n",
			}))
			if row.want == "" {
				require.NoError(t, err)
				return
			}
			require.EqualError(t, err, row.want)
		})
	}
}
