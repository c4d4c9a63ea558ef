package main

import (
	"os"

	"glassraft/tools/bench"
)

func main() { bench.Run(os.Stdout, "wasm, in Chromium") }
