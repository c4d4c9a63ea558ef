package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"image"
	"image/color"
	"image/draw"
	"image/gif"
	"image/png"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/chromedp/chromedp"
)

// The README's animation shows free play: an election, a write until it is applied, and a snapshot.
const (
	animationFile = "docs/pictures/play.gif"

	animationWidth, animationHeight = 1200, 620
)

// animationSteps lists what the film presses, and how the headline then ends. A step is repeated until it does.
var animationSteps = []struct{ testID, headline string }{
	{"next", "wins term 1"},
	{"next", "apply the empty entry"},
	{"propose", "x=1"},
	{"next", "apply x=1"},
	{"node.1", ""},
	{"snapshot", "compacts its log"},
}

// The delays are in hundredths of a second. The page's clock advances by frameDelay for each frame, however long its screenshot takes.
const (
	frameDelay = 12
	restDelay  = 220
	framesMax  = 60 // for one step
)

// filmJS replaces the page's clock and animation frames, so that only advance moves them.
const filmJS = `(async () => {
	await glassraft.ready;
	glassraft.pause();
	glassraft.load("glassraft 1\nconfig seed=2\nadd-nodes 5 voters=(1,2,3,4,5)\n");
	await new Promise((done) => setTimeout(done, 1500));
	let now = performance.now(), waiting = [];
	performance.now = () => now;
	window.requestAnimationFrame = (draw) => waiting.push(draw);
	window.advance = async (ms) => {
		for (const end = now + ms; now < end;) {
			now += 20;
			waiting.splice(0).forEach((draw) => draw(now));
			await new Promise((done) => setTimeout(done));
		}
		return true;
	};
	return true;
})()`

// recordAnimation takes the steps, and writes the film as a GIF.
func recordAnimation(browser context.Context, url string) error {
	tab, stop := chromedp.NewContext(browser, chromedp.WithNewBrowserContext())
	defer stop()
	run := func(script string) error {
		_, err := chromedp.Run(tab, chromedp.Evaluate[bool](script, chromedp.EvalAwaitPromise))
		return err
	}
	if err := chromedp.Do(tab, chromedp.EmulateViewport(animationWidth, animationHeight), chromedp.Navigate(url)); err != nil {
		return err
	}
	if err := run(filmJS); err != nil {
		return err
	}
	const pressesMax = 8
	var recorded film
	if err := recorded.recordUntilRest(tab, run); err != nil {
		return err
	}
	for _, step := range animationSteps {
		for presses, headline := 0, "?"; presses == 0 || !strings.HasSuffix(headline, step.headline); presses++ {
			if presses == pressesMax {
				return fmt.Errorf("no headline ends with %q; the last is %q", step.headline, headline)
			}
			if err := run(fmt.Sprintf("{%s click(%q); } true", clickJS, step.testID)); err != nil {
				return err
			}
			if err := recorded.recordUntilRest(tab, run); err != nil {
				return err
			}
			var err error
			headline, err = chromedp.Run(tab, chromedp.Evaluate[string](`document.querySelector('[data-testid="stop-headline"]').textContent`))
			if err != nil {
				return err
			}
		}
	}
	var out bytes.Buffer
	if err := gif.EncodeAll(&out, recorded.toGIF()); err != nil {
		return err
	}
	fmt.Println(animationFile)
	return os.WriteFile(animationFile, out.Bytes(), 0o644)
}

// film holds frames that each differ from the one before.
type film struct {
	frames []*image.RGBA
	delays []int
}

// recordUntilRest adds frames until the page has stood still for a while.
func (f *film) recordUntilRest(tab context.Context, run func(script string) error) error {
	const stillFrames = 6
	before := len(f.frames)
	for frames, still := 0, 0; still < stillFrames; frames++ {
		if frames == framesMax {
			return errors.New("the page doesn't come to rest")
		}
		if err := run(fmt.Sprintf("advance(%d)", 10*frameDelay)); err != nil {
			return err
		}
		encoded, err := chromedp.Run(tab, chromedp.CaptureScreenshot())
		if err != nil {
			return err
		}
		frame, err := decodeFrame(encoded)
		if err != nil {
			return err
		}
		if len(f.frames) > 0 && bytes.Equal(frame.Pix, f.frames[len(f.frames)-1].Pix) {
			still++
			continue
		}
		f.frames, f.delays, still = append(f.frames, frame), append(f.delays, frameDelay), 0
	}
	if len(f.frames) == before {
		return errors.New("the page doesn't go on")
	}
	f.delays[len(f.delays)-1] = restDelay
	return nil
}

func decodeFrame(encoded []byte) (*image.RGBA, error) {
	picture, err := png.Decode(bytes.NewReader(encoded))
	if err != nil {
		return nil, err
	}
	frame := image.NewRGBA(picture.Bounds())
	draw.Draw(frame, frame.Rect, picture, image.Point{}, draw.Src)
	return frame, nil
}

// reduceColours returns a PNG with up to 256 colours, like a film of one frame. Size matters, because browsers keep the manual for offline use.
func reduceColours(encoded []byte) ([]byte, error) {
	frame, err := decodeFrame(encoded)
	if err != nil {
		return nil, err
	}
	still := film{frames: []*image.RGBA{frame}}
	var out bytes.Buffer
	err = (&png.Encoder{CompressionLevel: png.BestCompression}).Encode(&out, still.toGIF().Image[0])
	return out.Bytes(), err
}

// palette returns the transparent colour, and then the most frequent ones. Of similar colours it takes only one, which leaves room for rare ones.
func (f *film) palette() color.Palette {
	counts := map[color.RGBA]int{}
	for _, frame := range f.frames {
		for i := 0; i < len(frame.Pix); i += 4 {
			counts[color.RGBA{frame.Pix[i], frame.Pix[i+1], frame.Pix[i+2], 0xff}]++
		}
	}
	byCount := func(a, b color.RGBA) int {
		return cmp.Or(counts[b]-counts[a], bytes.Compare([]byte{a.R, a.G, a.B}, []byte{b.R, b.G, b.B}))
	}
	const areaPixelsMin = 500 // Rarer colours mostly smooth edges. Fewer shades of them look the same, and compress much better.
	palette, taken, takenRoughly := color.Palette{color.Transparent}, map[color.RGBA]bool{}, map[color.RGBA]bool{}
	for _, c := range slices.SortedFunc(maps.Keys(counts), byCount) {
		similar, roughly := color.RGBA{c.R >> 3, c.G >> 3, c.B >> 3, 0}, color.RGBA{c.R >> 5, c.G >> 5, c.B >> 5, 0}
		isNeedless := taken[similar] || counts[c] < areaPixelsMin && takenRoughly[roughly]
		if !isNeedless && len(palette) < 256 {
			palette, taken[similar], takenRoughly[roughly] = append(palette, c), true, true
		}
	}
	return palette
}

// toGIF leaves each pixel transparent that has not changed, which makes the file small.
func (f *film) toGIF() *gif.GIF {
	palette, indexes := f.palette(), map[color.RGBA]uint8{}
	out := &gif.GIF{Delay: f.delays}
	for n, frame := range f.frames {
		changes := image.NewPaletted(frame.Rect, palette)
		for i := range changes.Pix {
			x, y := i%changes.Stride, i/changes.Stride
			c := frame.RGBAAt(x, y)
			if n > 0 && c == f.frames[n-1].RGBAAt(x, y) {
				continue
			}
			if indexes[c] == 0 {
				indexes[c] = uint8(1 + palette[1:].Index(c))
			}
			changes.Pix[i] = indexes[c]
		}
		out.Image, out.Disposal = append(out.Image, changes), append(out.Disposal, gif.DisposalNone)
	}
	return out
}
