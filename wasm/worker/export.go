package main

import (
	"bytes"
	"fmt"
	"io"

	"glassraft/core"
	"glassraft/core/export"
	"glassraft/core/script"
)

// exporters maps the format names that wasm/dialogs/share uses to the functions that write those formats.
var exporters = map[string]func(io.Writer, core.Config, []core.Event) error{
	"trace":   export.Trace,
	"shiviz":  export.ShiViz,
	"tla":     export.TLA,
	"history": export.Porcupine,
}

// exportRun converts a saved run (script.Save), up to its current event, into a format. It returns the errors of
// script.Load and of the exporter.
func exportRun(format string, saved []byte) ([]byte, error) {
	exporter := exporters[format]
	if exporter == nil {
		return nil, fmt.Errorf("unknown format %q", format)
	}
	run, err := script.Load(saved, nil)
	if err != nil {
		return nil, err
	}
	var out bytes.Buffer
	if err := exporter(&out, run.Config(), run.Events()); err != nil {
		return nil, err
	}
	return out.Bytes(), nil
}
