package first

import (
	"glassraft/wasm/mode/lesson/intro"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/vdom"
)

// Home returns the first screen of the home page. A narrow picture has no table.
func Home(narrow bool) ([]vdom.Element, error) {
	c, err := Start{}.open(narrow)
	if err != nil {
		return nil, err
	}
	room := stage.Size{Width: intro.TableFrom, Height: intro.TableFrom}
	if narrow {
		room.Width--
	}
	return c.drawResized(room).All(), c.err
}
