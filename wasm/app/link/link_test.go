package link_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/wasm/app/link"
)

const damaged = "this link cannot be opened: it was damaged on its way; ask for it again, or for a file"

func TestALinkEndsInALetterOrDigit(t *testing.T) {
	t.Parallel()
	for saved, want := range map[string]string{"abc": "run4.4.YWJj", "ab>": "run4.6.YWI-AA", "ab?": "run4.6.YWI_AA"} {
		fragment, err := link.Wrap([]byte(saved))
		require.NoError(t, err)
		require.Equal(t, want, fragment)
	}
}

func TestUnwrapRepairsWhatItCanAndSaysWhatIsWrong(t *testing.T) {
	t.Parallel()
	padded := func(length int) string { return "run2.4.YWJj" + strings.Repeat(" ", length-len("run2.4.YWJj")) }
	for name, row := range map[string]struct{ fragment, err string }{
		"encoded at the end":   {"run2.4.YWJ%6a", ""},
		"encoded three times":  {"run2%25252E4.YWJj", ""},
		"half a code":          {"run2.4.YWJj%6", ""},
		"a lone per cent sign": {"run2.4.%YWJj", ""},
		"a full stop inside":   {"run2.4.YW.Jj", ""},
		"the longest":          {padded(100_000), ""},
		"too long":             {padded(100_001), "this link cannot be opened: it has 100001 characters, but the limit is 100000"},
		"another version":      {"run5.4.YWJj", "this link cannot be opened: it was made by another version of Glassraft"},
		"no length":            {"run2.x.YWJj", damaged},
		"not base64":           {"run2.1.Y", damaged},
		"cut short":            {"run2.4.YWJ", "this link cannot be opened: it has been cut short (3 of 4 characters are left); ask for it again, or for a file"},
	} {
		saved, err := link.Unwrap(row.fragment)
		if row.err != "" {
			require.EqualError(t, err, row.err, name)
			continue
		}
		require.NoError(t, err, name)
		require.Equal(t, "abc", string(saved), name)
	}
}

func TestLinksHaveExactLimits(t *testing.T) {
	t.Parallel()
	fragment, err := link.Wrap(make([]byte, 11_991))
	require.NoError(t, err)
	require.Len(t, fragment, 15_999)
	_, err = link.Wrap(make([]byte, 11_992))
	require.ErrorIs(t, err, link.ErrRunTooLong)

	longest := strings.Repeat("a", 64<<10-len("meanings 1.8\n"))
	packed, err := link.WrapLesson(script.MeaningsToday, longest)
	require.NoError(t, err)
	text, _, _, err := link.UnwrapLesson(packed.At(1))
	require.NoError(t, err)
	require.Equal(t, longest, text)
	_, err = link.WrapLesson(script.MeaningsToday, longest+"a")
	require.ErrorIs(t, err, link.ErrLessonTooLong)
	_, _, _, err = link.UnwrapLesson(packed.At(1) + strings.Repeat(" ", 100_000))
	require.ErrorContains(t, err, "the limit is 100000")
}

func TestALessonsLinkRecordsItsMeanings(t *testing.T) {
	t.Parallel()
	const text = "glassraft 1\nsay Hello.\n"
	for _, m := range []script.Meanings{script.MeaningsUnknown, script.Meanings16, script.MeaningsToday} {
		packed, err := link.WrapLesson(m, text)
		require.NoError(t, err)
		back, _, mark, err := link.UnwrapLesson(packed.At(1))
		require.NoError(t, err)
		require.Equal(t, text, back)
		require.Equal(t, m, mark)
	}
	later, err := link.WrapLesson(script.MeaningsUnknown, "meanings 9.9\n"+text)
	require.NoError(t, err)
	_, _, _, err = link.UnwrapLesson(later.At(1))
	require.ErrorContains(t, err, "another version of Glassraft")
}
