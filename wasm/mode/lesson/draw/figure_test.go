package draw_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/scene"
	"glassraft/web"
)

// A figure appears as web.Figure describes it, with the same nesting, and disappears
// together with the lesson's words.
func TestAFigure(t *testing.T) {
	t.Parallel()
	for _, name := range script.Figures {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			m := scenetest.WithScript(t, "glassraft 1\nfigure "+name+"\nsay Look.\nsay Enough.\n")
			s := scene.Draw(m)
			elements := scenetest.Drawn(s, "lesson.figure")[1:]
			lines := strings.Split(strings.TrimSpace(web.Figure(name)), "\n")
			require.Len(t, elements, len(lines))
			tags := map[string]string{"lesson.figure": "div"} // by key
			for i, e := range elements {
				tags[e.Key] = e.Tag
				line := strings.TrimLeft(lines[i], " ")
				require.True(t, strings.HasPrefix(line, e.Tag+"|"+e.Text), line)
				for _, a := range e.Attrs {
					require.Contains(t, line, "|"+a.Name+"|"+a.Value)
				}
				require.Equal(t, map[string]string{"svg:path": "svg:svg", "svg:text": "svg:svg", "svg:rect": "svg:svg", "svg:circle": "svg:svg", "svg:svg": "div", "p": "div"}[e.Tag], tags[e.Parent], line)
			}
			picture := elements[1]
			require.Equal(t, "img", scenetest.Attr(picture, "role"))
			require.Regexp(t, "^(Medians by range of election timeouts, in ms: 150-|Alice sets green from time )", scenetest.Attr(picture, "aria-label"))
			require.NoError(t, m.Update(app.Act{ID: action.LessonNext}))
			require.Empty(t, scenetest.Drawn(scene.Draw(m), "lesson.figure"))
		})
	}
}
