package command

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/view"
)

func TestRequestsCanBeTypedAsThePageShowsThem(t *testing.T) {
	t.Parallel()
	for typed, want := range map[string]string{
		"set x 5": "set x 5", "x=5": "set x 5", " x = 5 ": "set x 5", "x＝5": "set x 5", "x=a b": `set x "a b"`, "x=a=b": "set x a=b",
		"cart+tea": "append cart tea", "x:5→6": "cas x 5 6", "del x": "delete x", "get x": "get x", "x=c++": "set x c++", "append x +": "append x +",
		"city=New York": `set city "New York"`, "max-size=3": "set max-size 3", "x=1, 2": `set x "1, 2"`, "x=-1": "set x -1", "@anna/1x=1": "",
		"set x=1, y=2": "", `set "a=b" c`: `set "a=b" c`, "x=1 + 2": `set x "1 + 2"`,
		"x": "", "x=": "", "=5": "", "x==5": "", "x+=5": "", "x++": "", "x ++;": "", "a b=5": "", "x:5": "", "del a b": "", "": "",
	} {
		got, err := parseRequest(typed)
		require.Equal(t, want, got, typed)
		require.Equal(t, want == "", err != nil, typed)
	}
}

func TestAnAmbiguousShortFormIsRefusedWithACommandThatWorks(t *testing.T) {
	t.Parallel()
	for typed, want := range map[string]string{
		"x=1, y=2": `set x "1, y=2"`, "x=1 y = 2": `set x "1 y = 2"`, "x＝1，y＝2": "set x 1，y＝2", "x=1;y=2": "set x 1;y=2", "x,y=1,2": "set x,y 1,2",
		"@anna/1 x=1 y=2": `@anna/1 set x "1 y=2"`, "x+a, y+b": `append x "a, y+b"`, "x-=1": "set x- 1",
		"x＝1，y=2": "set x 1，y=2", `x="1, y=2"`: `set x "1, y=2"`, "x=1; del y": `set x "1; del y"`, "x－=1": "set x－ 1",
		"x*=2": "set x* 2", "x<=2": "set x< 2",
	} {
		_, err := parseRequest(typed)
		require.ErrorContains(t, err, "or type: "+want, typed)
		got, err := parseRequest(want)
		require.NoError(t, err)
		require.Equal(t, want, got)
	}
	_, err := parseRequest("@josé/1 x=1")
	require.ErrorContains(t, err, "plain English letters")
}

func TestARefusedRequestSaysWhatIsWrong(t *testing.T) {
	t.Parallel()
	for typed, want := range map[string]string{
		"cas x 5":          "A word is missing. Write it like this: cas KEY OLD NEW",
		"@anna/1 append x": "A word is missing. Write it like this: append KEY VALUE",
		"set x a b":        "There are too many words. Write set KEY VALUE, with",
		`set x "a b" c`:    "There are too many words.",
		`cas x "a b"`:      "A word is missing.",
		`set x "a"b`:       "A quote is misplaced or not closed.",
		`set x "a`:         "A quote is misplaced or not closed.",
		"set x 5\x00":      "has a character that isn’t allowed",
		"set x=1, y=2":     "Write one key at a time",
		"=5":               "The key is missing.",
		"a b=5":            "The key must be one word.",
		"x=":               "The value is missing.",
		"@anna x=5":        "A session needs",
		"@anna/0 x=5":      "A session needs",
		"hello":            "That isn’t a request.",
	} {
		_, err := parseRequest(typed)
		require.ErrorContains(t, err, want, typed)
	}
	request, err := parseRequest("set = 5 6") // A key may be named like a verb.
	require.NoError(t, err)
	require.Equal(t, `set set "5 6"`, request)
}

func FuzzParseRequest(f *testing.F) {
	for _, text := range []string{"x=5", "x:1→2", "del x", `a"+b`, "set x 1", "x=1, y=2", "@a/1 x-=1"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if request, err := parseRequest(text); err == nil {
			require.NoError(t, view.CheckRequest(request))
		}
	})
}

func TestOnlyANumberThatIsSetCountsUp(t *testing.T) {
	t.Parallel()
	for typed, want := range map[string]string{"x=5": "x=6", "y = -1": "y=0", "x=a": "x=a", "x+5": "x+5", "set x 5": "set x 5", "get x": "get x"} {
		require.Equal(t, want, nextRequest(typed))
	}
}
