package first

import (
	"cmp"
	"slices"

	"glassraft/wasm/app"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/navigation"
	"glassraft/wasm/scene"
	"glassraft/wasm/shape"
	"glassraft/wasm/stage"
	"glassraft/wasm/ui"
)

// sizes says at which sizes the regions are drawn, in pixels.
type sizes struct {
	logsWidthMin, logsWidthMax int
	// These ascend. They are closest together where the nodes stop growing: elsewhere, the places are nearly linear in the size.
	stageWidths, stageHeights []float64
}

var (
	wideSizes = sizes{
		logsWidthMin: 240,
		logsWidthMax: 1264,
		stageWidths:  []float64{300, 400, 460, 520, 640, 1920},
		stageHeights: []float64{160, 280, 360, 420, 480, 560, 1200},
	}
	narrowSizes = sizes{
		logsWidthMin: 160,
		logsWidthMax: 640,
		stageWidths:  []float64{300, 360, 420, 640},
		stageHeights: []float64{160, 240, 280, 320, 380, 560},
	}
)

// tinyStage is the stage's size in Picture.Page and Window.Patch. Everything that depends on the size differs between it and the
// sizes of the grid, so that their patches set the same attributes.
var tinyStage = stage.Size{Width: 101, Height: 103}

const logsHeight = 300 // The logs scroll if they need more.

// canvas draws a model at several sizes, and keeps the first error.
type canvas struct {
	model   *app.Model
	painter scene.Painter
	err     error
}

// open returns a canvas for a page that a new visitor has started with the link.
func (s Start) open(narrow bool) (*canvas, error) {
	model, err := app.New(app.DefaultCluster())
	if err != nil {
		return nil, err
	}
	model.Course.Lessons, model.Course.Challenges = slices.Clone(s.lessons), slices.Clone(s.challenges)
	window := browser.Window{Narrow: narrow, Clock: func() int64 { return 0 }}
	visit := navigation.Visit{Fragment: s.Link, First: true}
	return &canvas{model: model}, model.Update(app.Start{Window: window, Visit: visit})
}

func (c *canvas) drawResized(region string, size stage.Size) shape.Scene {
	c.err = cmp.Or(c.err, c.model.Update(app.Resize{Root: region, Size: size}))
	return slices.Clone(c.painter.Draw(c.model)) // The painter reuses the slice.
}

// drawWindow returns the patches that lead from the scene of Picture.Page to each size.
func (c *canvas) drawWindow(page shape.Scene, sizes sizes) Window {
	base := c.drawResized(ui.RootStage, tinyStage)
	window := Window{Patch: string(shape.Patch(page, base))}
	window.Stage = c.drawStage(base, sizes)
	c.drawResized(ui.RootStage, tinyStage)
	narrowest, widest := c.drawLogs(base, sizes.logsWidthMin), c.drawLogs(base, sizes.logsWidthMax)
	window.Logs = append([]Logs{narrowest}, c.findLogsChanges(base, narrowest, widest)...)
	return window
}

func (c *canvas) drawStage(base shape.Scene, sizes sizes) Stage {
	var patches []string
	for _, width := range sizes.stageWidths {
		for _, height := range sizes.stageHeights {
			resized := c.drawResized(ui.RootStage, stage.Size{Width: width, Height: height})
			patches = append(patches, string(shape.Patch(base, resized)))
		}
	}
	return Stage{sizes.stageWidths, sizes.stageHeights, newTemplates(patches)}
}

func (c *canvas) drawLogs(base shape.Scene, width int) Logs {
	resized := c.drawResized(ui.RootLogs, stage.Size{Width: float64(width), Height: logsHeight})
	return Logs{width, string(shape.Patch(base, resized))}
}

// findLogsChanges returns the logs at each width above that of from, and up to that of to, at which they change. It bisects.
func (c *canvas) findLogsChanges(base shape.Scene, from, to Logs) []Logs {
	switch {
	case from.Patch == to.Patch:
		return nil
	case to.Width == from.Width+1:
		return []Logs{to}
	}
	middle := c.drawLogs(base, (from.Width+to.Width)/2)
	return append(c.findLogsChanges(base, from, middle), c.findLogsChanges(base, middle, to)...)
}
