package english_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"glassraft/core/say/english"
)

func TestFormatting(t *testing.T) {
	t.Parallel()
	for _, test := range []struct{ name, got, want string }{
		{"singular verb", english.Choose(1, "is", "are"), "is"},
		{"zero is plural", english.Choose(0, "is", "are"), "are"},
		{"one", english.Count(1, "entry"), "1 entry"},
		{"regular plural", english.Count(0, "term"), "0 terms"},
		{"y after a consonant", english.Count(2, "entry"), "2 entries"},
		{"y after a vowel", english.Count(2, "key"), "2 keys"},
		{"one in prose", english.CountInProse(1, "member"), "one member"},
		{"several in prose", english.CountInProse(3, "member"), "3 members"},
		{"values", english.ListValues([]time.Month{time.May, time.June}), "May and June"},
		{"no values", english.ListValues([]time.Month{}), "nobody"},
		{"empty list", english.List([]time.Month{}), ""},
	} {
		require.Equal(t, test.want, test.got, test.name)
	}
}

func TestClipping(t *testing.T) {
	t.Parallel()
	for _, test := range []struct{ name, got, want string }{
		{"Clip at the limit", english.Clip("äöüß", 4), "äöüß"},
		{"Clip counts the ellipsis", english.Clip("äöüßx", 4), "äöü…"},
		{"ClipStart at the limit", english.ClipStart("äöüß", 4), "äöüß"},
		{"ClipStart counts the ellipsis", english.ClipStart("xäöüß", 4), "…öüß"},
		{"ClipAfter at the limit", english.ClipAfter("äöüß", 4), "äöüß"},
		{"ClipAfter adds the ellipsis", english.ClipAfter("äöüßx", 4), "äöüß…"},
		{"ClipBytes at the limit", english.ClipBytes("äö", 4), "äö"},
		{"ClipBytes drops half a character", english.ClipBytes("äöü", 3), "ä..."},
		{"ClipMiddle at the limit", english.ClipMiddle("abcdefgh", 8), "abcdefgh"},
		{"ClipMiddle keeps both ends", english.ClipMiddle("abcdefghijklmnop", 8), "abcd ... mnop"},
		{"ClipMiddle keeps whole characters", english.ClipMiddle("€€€€€€", 8), "€€ ... €"},
		{"ClipMiddle of invalid UTF-8", english.ClipMiddle(strings.Repeat("\x80", 20), 8), strings.Repeat("\x80", 7) + " ... \x80"},
	} {
		require.Equal(t, test.want, test.got, test.name)
	}
}
