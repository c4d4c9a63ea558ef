package e2e_test

import (
	"bytes"
	"encoding/xml"
	"fmt"
	"image/png"
	"io"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/e2e"
)

// shape is an element of a picture, with its text.
type shape struct {
	tag, text  string
	attributes map[string]string
}

// shapesOf returns the elements of an SVG picture.
func shapesOf(t *testing.T, picture []byte) []shape {
	t.Helper()
	var shapes []shape
	decoder := xml.NewDecoder(bytes.NewReader(picture))
	for {
		token, err := decoder.Token()
		if err == io.EOF {
			return shapes
		}
		require.NoError(t, err)
		switch token := token.(type) {
		case xml.StartElement:
			attributes := map[string]string{}
			for _, a := range token.Attr {
				attributes[a.Name.Local] = a.Value
			}
			shapes = append(shapes, shape{token.Name.Local, "", attributes})
		case xml.CharData:
			shapes[len(shapes)-1].text += string(token)
		}
	}
}

var (
	plainColour = regexp.MustCompile(`^(none|rgb\(\d+,\d+,\d+\))$`)
	// plainTags and plainAttributes are supported by every program that draws SVG.
	plainTags       = []string{"svg", "g", "rect", "circle", "path", "line", "polygon", "text", "tspan"}
	plainAttributes = strings.Fields(`xmlns viewBox width height x y x1 y1 x2 y2 cx cy r rx ry d points space transform opacity fill fill-opacity stroke stroke-opacity
		stroke-width stroke-dasharray stroke-dashoffset stroke-linecap stroke-linejoin font-family font-size font-weight letter-spacing text-anchor text-decoration`)
)

// requirePlain checks that a picture looks the same outside a browser.
func requirePlain(t *testing.T, shapes []shape) {
	t.Helper()
	for _, s := range shapes {
		require.Contains(t, plainTags, s.tag)
		for name, value := range s.attributes {
			require.Contains(t, plainAttributes, name, s.tag)
			if name == "fill" || name == "stroke" {
				require.Regexp(t, plainColour, value)
			}
		}
	}
}

// number returns a numeric attribute of a shape.
func (s shape) number(t *testing.T, name string) float64 {
	t.Helper()
	n, err := strconv.ParseFloat(s.attributes[name], 64)
	require.NoError(t, err)
	return n
}

// textShape returns the shape with the given text.
func textShape(t *testing.T, shapes []shape, text string) shape {
	t.Helper()
	for _, s := range shapes {
		if strings.TrimSpace(s.text) == text {
			return s
		}
	}
	require.Fail(t, "not in the picture", text)
	return shape{}
}

func TestPicturesArePlain(t *testing.T) {
	t.Parallel()
	p := openPage(t, func(p *page) { p.EmulateMedia(p.t, "prefers-color-scheme", "dark") })
	p.callText("load", threeNodes)
	p.stepUntil(hasLeader)
	for _, view := range []string{"view-messages", "view-nodes"} {
		p.press(view)
		_, content := p.saveFromMenu("picture-svg")
		shapes := shapesOf(t, content)
		requirePlain(t, shapes)
		textShape(t, shapes, "S1")
		require.Equal(t, "rgb(22,28,34)", shapes[1].attributes["fill"], "the background is the page's, which is dark")
	}
}

// A handout is made for paper. It is light whatever the page looks like, and includes the logs, which a phone shows in
// another tab.
func TestSlowHandout(t *testing.T) {
	t.Parallel()
	for name, size := range map[string][2]int64{"desk": {1440, 900}, "phone": {390, 844}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := openPage(t, viewport(size[0], size[1]), func(p *page) { p.EmulateMedia(p.t, "prefers-color-scheme", "dark") })
			p.callText("load", "glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\npropose 1 set x 7\nprocess-ready 1\n")
			p.waitForLayout()
			before := p.html()
			sentence := p.text("stop-headline") + " " + p.text("why")
			p.key("s")
			p.press("share-way-handout")
			at := p.box(testID("handout-svg")).at(0.5, 0.5)
			file, content := p.Download(t, func() { p.Click(t, at.X, at.Y) })
			require.Equal(t, "handout.svg", file)

			shapes := shapesOf(t, content)
			requirePlain(t, shapes)
			require.Equal(t, "rgb(255,254,251)", shapes[1].attributes["fill"], "light")
			var said []string
			for _, s := range shapes {
				if s.tag == "text" && s.attributes["font-size"] == "16px" {
					said = append(said, s.text)
				}
			}
			require.Equal(t, sentence, strings.Join(said, " "))
			boxes := map[string]int{} // by colour
			for _, s := range shapes {
				if s.tag == "rect" {
					boxes[s.attributes["fill"]]++
				}
			}
			require.Equal(t, 3, boxes["rgb(172,202,222)"], "the committed entry of each node")
			for _, words := range []string{"index 2", "x=7", "waits"} {
				textShape(t, shapes, words)
			}
			last := textShape(t, shapes, said[len(said)-1])
			require.Less(t, last.number(t, "y"), shapes[0].number(t, "height"))

			p.waitForLayout() // WebKit's bar of downloads has changed the size of the window for a moment.
			at = p.box(testID("handout-png")).at(0.5, 0.5)
			file, content = p.Download(t, func() { p.Click(t, at.X, at.Y) })
			require.Equal(t, "handout.png", file)
			pixels, err := png.DecodeConfig(bytes.NewReader(content))
			require.NoError(t, err)
			require.InDelta(t, 2*shapes[0].number(t, "width"), pixels.Width, 1.5)
			require.InDelta(t, 2*shapes[0].number(t, "height"), pixels.Height, 1.5)
			p.press("dialog-close")
			require.Equal(t, before, p.html(), "the page is unchanged")
		})
	}
}

func TestSlowPictureThatCannotBeMade(t *testing.T) {
	t.Parallel()
	p := startPageAt(t, e2e.Overrides{"/boot.js": bootWith(t, `glassraftHost.savePicture = () => Promise.reject(new Error("out of memory"));`)}, "")
	p.callText("load", threeNodes)
	p.menu("picture-svg")
	p.waitText("error", "The picture could not be made: out of memory.")
}

// Messages are as large in the picture as on the page, where they shrink if there are many nodes.
func TestSlowPictureKeepsTheSizeOfMessages(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1440, 900))
	var widths []float64
	for _, nodes := range []int{3, 9} {
		p.callText("load", fmt.Sprintf("glassraft 1\nconfig seed=1\nadd-nodes %d voters=(1,2,3)\ncampaign 1\nstabilize log-level=none\npropose 1 set x 1\nprocess-ready 1\n", nodes))
		p.waitForLayout()
		width := evaluate[float64](p, `((box) => box.getBBox().width * box.getScreenCTM().a / box.ownerSVGElement.getScreenCTM().a)(document.querySelector(".message[data-form=pill] .pill"))`)
		_, content := p.saveFromMenu("picture-svg")
		label := evaluate[string](p, query(".message[data-form=pill] .label")+".textContent")
		require.InDelta(t, width, drawnWidth(t, shapesOf(t, content), label), 0.1)
		widths = append(widths, width)
	}
	require.Less(t, widths[1], widths[0])
}

// drawnWidth returns the width of the first box in a picture that has the label.
func drawnWidth(t *testing.T, shapes []shape, label string) float64 {
	t.Helper()
	for i, s := range shapes[:len(shapes)-1] {
		if s.tag != "rect" || strings.TrimSpace(shapes[i+1].text) != strings.TrimSpace(label) {
			continue
		}
		scale := 1.0
		if _, matrix, is := strings.Cut(s.attributes["transform"], "matrix("); is {
			_, err := fmt.Sscan(matrix, &scale)
			require.NoError(t, err)
		}
		return scale * s.number(t, "width")
	}
	require.Fail(t, "the picture has no box with this label", label)
	return 0
}

func TestSlowAHiddenTimelineIsNotSavedAsAnEmptyPicture(t *testing.T) {
	t.Parallel()
	p := lessonAt(t, "first-election.7", 1366, 768)
	p.menu("picture-timeline")
	p.waitText("error", "press Tools first")
	p.press("tools")
	p.waitForLayout()
	_, content := p.saveFromMenu("picture-timeline")
	require.NotContains(t, string(content), `width="0" height="0"`)
	require.Contains(t, string(content), "<circle", "the story's stop")
}

// html returns the page without the traces of the focus, and without the live region's text, which comes a little later.
func (p *page) html() string {
	p.blur()
	return evaluate[string](p, `document.body.outerHTML.replace(speech.outerHTML, "")`)
}
