package main

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"rsc.io/qr"
)

// modulesOf returns which modules are dark in the path of a code.
func modulesOf(t *testing.T, drawn string) [][]bool {
	t.Helper()
	view, path, _ := strings.Cut(drawn, "|")
	var left, top, width, height int
	_, err := fmt.Sscan(view, &left, &top, &width, &height)
	require.NoError(t, err)
	require.Equal(t, []int{-4, -4, width}, []int{left, top, height}, "the quiet zone has four modules on each side")
	size := width - 8
	dark := make([][]bool, size)
	for y := range dark {
		dark[y] = make([]bool, size)
	}
	rows := regexp.MustCompile(`M(\d+) (\d+)h(\d+)v1H(\d+)z`)
	require.Empty(t, rows.ReplaceAllString(path, ""))
	for _, row := range rows.FindAllStringSubmatch(path, -1) {
		require.Equal(t, row[1], row[4], "each bar must end where it began")
		x, _ := strconv.Atoi(row[1])
		y, _ := strconv.Atoi(row[2])
		width, _ := strconv.Atoi(row[3])
		for i := range width {
			dark[y][x+i] = true
		}
	}
	return dark
}

func TestCodeIsTheLibrarysOwn(t *testing.T) {
	t.Parallel()
	for _, length := range []int{1, 70, 300, 1000} {
		text := strings.Repeat("https://example.org/#lesson1.2.", length)[:length]
		drawn, err := encodeQRCode(text)
		require.NoError(t, err)
		want, err := qr.Encode(text, qr.L)
		require.NoError(t, err)
		dark := modulesOf(t, string(drawn))
		require.Len(t, dark, want.Size)
		for y, row := range dark {
			for x, is := range row {
				require.Equal(t, want.Black(x, y), is, "%d characters: (%d, %d)", length, x, y)
			}
		}
	}
	_, err := encodeQRCode(strings.Repeat("x", 5000))
	require.Error(t, err)
}

// Readers find a code by three of its corners.
func TestCodeHasItsFinderPatterns(t *testing.T) {
	t.Parallel()
	drawn, err := encodeQRCode("https://example.org/#lesson.first-election.3")
	require.NoError(t, err)
	dark := modulesOf(t, string(drawn))
	const finder = "#######\n#     #\n# ### #\n# ### #\n# ### #\n#     #\n#######\n"
	for _, corner := range [][2]int{{0, 0}, {len(dark) - 7, 0}, {0, len(dark) - 7}} {
		var found strings.Builder
		for y := range 7 {
			for x := range 7 {
				fmt.Fprint(&found, map[bool]string{true: "#", false: " "}[dark[corner[1]+y][corner[0]+x]])
			}
			found.WriteByte('\n')
		}
		require.Equal(t, finder, found.String(), "at %v", corner)
	}
}
