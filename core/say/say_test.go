package say_test

import (
	"errors"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"glassraft/core/say"
)

func use(t *testing.T, c say.Catalogue) {
	say.Use(c)
	t.Cleanup(func() { say.Use(nil) })
}

func TestTextsAreEnglishUntilTheyAreShown(t *testing.T) {
	use(t, say.Catalogue{
		"{node} sends {what} to {to}.": "{node} 向 {to} 发送 {what}。", "a heartbeat": "心跳",
		"{items}, {item}": "{items}、{item}", "{items} and {last}": "{items} 和 {last}", "{sentence} {next}": "{sentence}{next}",
	})
	sentence := say.Fill("{node} sends {what} to {to}.", "S1", "a heartbeat", say.List([]string{"S2", "S3", "S4"}))
	require.Equal(t, "S1 sends a heartbeat to S2, S3 and S4.", sentence)
	require.Equal(t, "S1 向 S2、S3 和 S4 发送心跳。", say.Shown(sentence))
	require.Equal(t, "S1 向 S2、S3 和 S4 发送心跳。S1 waits.", say.Shown(say.Sentences("", sentence, say.Fill("{node} waits.", "S1"))))
	require.Equal(t, "S1 向 S2 发送 a heartbeat。", say.Shown(say.Fill("{node} sends {what} to {to}.", "S1", say.Verbatim("a heartbeat"), "S2")))
	require.Equal(t, "S1 向 S2 发送你\u00a0好。", say.Shown(say.Fill("{node} sends {what} to {to}.", "S1", say.Verbatim("你 好"), "S2")))
}

func TestListsAndCapitals(t *testing.T) {
	for n, want := range []string{"", "a", "a and b", "a, b and c"} {
		require.Equal(t, want, say.List([]string{"a", "b", "c"}[:n]))
	}
	require.Equal(t, "a, b or c", say.Alternatives([]string{"a", "b", "c"}))
	require.Equal(t, "It stops", say.Capitalise("it stops"))
	require.Empty(t, say.Capitalise(""))
}

func TestFillLeavesOtherBracesAlone(t *testing.T) {
	require.Equal(t, "1 {} {2} 1 {c}", say.Fill("{a} {} {{b}} {a} {c}", 1, 2))
	require.Equal(t, "{b} and 2", say.Fill("{a} and {b}", "{b}", 2), "a value is not filled in again")
}

func TestFillPrintsValuesAsFmtDoes(t *testing.T) {
	type pair struct{ Month, Other time.Month }
	require.Equal(t, "March 7 0.5 true {January May} <nil>", say.Fill("{a} {b} {c} {d} {e} {f}", time.March, uint8(7), 0.5, true, pair{1, 5}, nil))
	require.Equal(t, "[1] {1} it is down", say.Fill("{a} {b} {c}", []int{1}, struct{ n int }{1}, errors.New("it is down")))
	require.EqualError(t, say.Error("{a}", []int{1}), "[1]")
}

func TestCountDoesNotWriteIntoTheCallersSlice(t *testing.T) {
	values := []any{"S1", "spare"}
	require.Equal(t, "S1 has 2", say.Count(2, "{node} has one", "{node} has {n}", values[:1]...))
	require.Equal(t, []any{"S1", "spare"}, values)
}

func TestCountTakesTheFormOfTheLanguage(t *testing.T) {
	const s = say.Separator
	use(t, say.Catalogue{s: "2011122222" + strings.Repeat("2", 90) + "2211122222" + strings.Repeat("2", 90), s + "{node} has {n} entries": "{n} wpis" + s + "{n} wpisy" + s + "{node}: {n} wpisów"})
	for n, want := range map[int][2]string{1: {"one entry", "1 wpis"}, 3: {"S1 has 3 entries", "3 wpisy"}, 7: {"S1 has 7 entries", "S1: 7 wpisów"}, 302: {"S1 has 302 entries", "302 wpisy"}} {
		text := say.Count(n, "one entry", "{node} has {n} entries", "S1")
		require.Equal(t, want, [2]string{text, say.Shown(text)})
	}
}

func TestALessonHasItsOwnTranslations(t *testing.T) {
	use(t, say.Catalogue{"one": "一个", "slow" + say.Separator + "one": "一条", "S1 is {S1.role}.": "S1 是 {S1.role}。", "leader": "领导人"})
	require.Equal(t, "一个", say.Shown("one"))
	require.Equal(t, [2]string{"一条", "一个"}, [2]string{say.ShownAs("slow", "one"), say.ShownAs("other", "one")})
	say.Within("slow")
	require.Equal(t, "一条", say.Shown("one"))
	text := say.Replace("S1 is {S1.role}.", func(name string) (string, bool) { return "leader", name == "S1.role" })
	require.Equal(t, [2]string{"S1 is leader.", "S1 是领导人。"}, [2]string{text, say.Shown(text)})
}

func TestErrorsWrapTheirValues(t *testing.T) {
	use(t, say.Catalogue{"it is down": "er steht", "{cause}: {node}": "{node}: {cause}"})
	down := say.Error("it is down")
	err := say.Error("{cause}: {node}", down, "S1")
	require.Same(t, down, errors.Unwrap(err))
	both := say.Error("{first}: {second}", err, errors.ErrUnsupported)
	require.True(t, errors.Is(both, down) && errors.Is(both, errors.ErrUnsupported))
	require.EqualError(t, err, "it is down: S1")
	require.Equal(t, "S1: er steht", say.Shown(err.Error()))
	require.Equal(t, "Er steht", say.Shown(say.Capitalise(down.Error())))
}

func TestOnlyTextsThatAreNoLongerShownAreForgotten(t *testing.T) {
	use(t, say.Catalogue{"term {term}": "任期 {term}"})
	shown, unseen := say.Fill("term {term}", "a"), say.Fill("term {term}", "b")
	for i := range 110_000 {
		say.Fill("term {term}", strconv.Itoa(i))
		if i%1000 == 0 {
			require.Equal(t, "任期 a", say.Shown(shown))
		}
	}
	require.Equal(t, unseen, say.Shown(unseen))
}

func FuzzFill(f *testing.F) {
	f.Add("{a} and {{b}} {", "x")
	f.Fuzz(func(t *testing.T, template, value string) {
		require.Equal(t, template, say.Fill(template), "without values, nothing changes")
		require.Equal(t, "<"+value+">", say.Fill("<{value}>", value))
	})
}
