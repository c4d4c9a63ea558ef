package main

import (
	"fmt"
	"os"

	"glassraft/core/script"
	"glassraft/wasm/picture/diagram"
)

const figureFile = "docs/pictures/minority.svg"

const figureScript = `glassraft 1
config seed=31 async-storage-writes=true
add-nodes 3 voters=(1,2,3)
run for 400ms
partition 1
propose 1 set x 1
run for 500ms
propose leader set x 2
run for 200ms
heal
run for 300ms
`

// writeFigure renews the README's diagram. It needs no browser.
func writeFigure() error {
	file, err := script.Parse(figureScript)
	if err != nil {
		return err
	}
	runner, err := script.NewRunner(file)
	if err != nil {
		return err
	}
	if result := runner.Run(); len(result.Differences) > 0 {
		return fmt.Errorf("the script of %s failed:\n%s", figureFile, result.Text)
	}
	svg, _ := new(diagram.Diagram).Figure(runner.History(), diagram.View{}, "A leader in the minority loses its write")
	fmt.Println(figureFile)
	return os.WriteFile(figureFile, svg, 0o644)
}
