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

// sizes says at which sizes the stage is drawn, in pixels.
type sizes struct {
	// These ascend. Between two of them, the places are nearly linear in the size, unless the table changes its place.
	stageWidths, stageHeights []float64
}

var (
	wideSizes = sizes{
		stageWidths:  []float64{340, 460, 580, 740, 900, 1060, 1340, 1920},
		stageHeights: []float64{200, 340, 440, 560, 680, 800, 980, 1300},
	}
	narrowSizes = sizes{
		stageWidths:  []float64{300, 360, 420, 640},
		stageHeights: []float64{160, 240, 280, 320, 380, 560},
	}
)

// tinyStage is the stage's size in Picture.Page and Window.Patch. Everything that depends on the size differs between it and the
// sizes of the grid, so that their patches set the same attributes.
var tinyStage = stage.Size{Width: 101, Height: 103}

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

func (c *canvas) drawResized(size stage.Size) shape.Scene {
	c.err = cmp.Or(c.err, c.model.Update(app.Resize{Root: ui.RootStage, Size: size}))
	return slices.Clone(c.painter.Draw(c.model)) // The painter reuses the slice.
}

// drawWindow returns the patches that lead from the scene of Picture.Page to each size.
func (c *canvas) drawWindow(page shape.Scene, sizes sizes) Window {
	base := c.drawResized(tinyStage)
	return Window{Patch: string(shape.Patch(page, base)), Stage: c.drawStage(base, sizes)}
}

func (c *canvas) drawStage(base shape.Scene, sizes sizes) Stage {
	var patches []string
	for _, width := range sizes.stageWidths {
		for _, height := range sizes.stageHeights {
			resized := c.drawResized(stage.Size{Width: width, Height: height})
			patches = append(patches, string(shape.Patch(base, resized)))
		}
	}
	return Stage{sizes.stageWidths, sizes.stageHeights, newTemplates(patches)}
}
