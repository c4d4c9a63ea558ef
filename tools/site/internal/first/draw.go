package first

import (
	"glassraft/wasm/app"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/navigation"
	"glassraft/wasm/scene"
	"glassraft/wasm/shape"
)

// Draw returns the first frame of the introduction in a narrow or a wide window.
func Draw(narrow bool) ([]shape.Element, error) {
	model, err := app.New(app.DefaultCluster())
	if err != nil {
		return nil, err
	}
	window := browser.Window{Narrow: narrow, Clock: func() int64 { return 0 }}
	if err := model.Update(app.Start{Window: window, Visit: navigation.Visit{First: true}}); err != nil {
		return nil, err
	}
	var painter scene.Painter
	return painter.Draw(model).All(), nil
}
