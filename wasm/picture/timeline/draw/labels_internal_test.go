package draw

import (
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

func textsOf(labels []label) (texts []string) {
	for _, l := range labels {
		texts = append(texts, l.text)
	}
	return texts
}

func TestCrowdedLabelsMakeRoomForEachOther(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name   string
		second float64
		room   interval
		want   []string
	}{
		{"pushed aside", 150, interval{0, 400}, []string{"S1 crashed", "S2 restarted"}},
		{"shortened", 110, interval{55, 155}, []string{"S1 down", "S2 up"}},
		{"left out", 110, interval{85, 135}, []string{"S2 up"}},
	} {
		row := labelRow{room: c.room, fontSize: 12, offsetMax: 16}
		wanted := []label{{x: c.second, text: "S2 restarted", brief: "S2 up"}, {x: 100, text: "S1 crashed", brief: "S1 down"}}
		require.Equal(t, c.want, textsOf(row.place(wanted)), c.name)
	}
}

func TestLabelsNeverOverlapAndStayNearTheirPoints(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		const tolerance = 0.6
		row := labelRow{room: interval{20, 400}, fontSize: 12, offsetMax: 16}
		hook := float64(rapid.IntRange(20, 350).Draw(t, "hook"))
		row.pin(interval{hook, hook + 40})
		var wanted []label
		for _, x := range rapid.SliceOfN(rapid.IntRange(0, 400), 0, 20).Draw(t, "points") {
			wanted = append(wanted, label{x: float64(x), text: "S1 was shut down", brief: rapid.SampledFrom([]string{"", "S1 down"}).Draw(t, "brief")})
		}
		free := row.room.from
		for _, l := range row.place(wanted) {
			require.GreaterOrEqual(t, l.left, free-tolerance)
			require.LessOrEqual(t, l.right(), row.room.to+tolerance)
			require.LessOrEqual(t, max(l.left-l.x, l.x-l.right()), row.offsetMax)
			require.True(t, l.right() <= hook+tolerance || l.left >= hook+40-tolerance, "%v covers the hook", l)
			free = l.right()
		}
	})
}
