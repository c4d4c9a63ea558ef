package main

import (
	"bytes"
	"fmt"
	"io"

	"glassraft/core"
	"glassraft/core/export"
	"glassraft/core/script"
)

// exporters are the forms that a run can be converted into, by the names that the page's actions use.
var exporters = map[string]func(io.Writer, core.Config, []core.Event) error{
	"trace":   export.Trace,
	"shiviz":  export.ShiViz,
	"tla":     export.TLA,
	"history": export.Porcupine,
}

// formCode converts a text, not a run: see code.
const formCode = "qr"

// exportRun converts a saved run (script.Save), up to its current event. It returns the errors of script.Load and of the form.
func exportRun(kind string, saved []byte) ([]byte, error) {
	if kind == formCode {
		return encodeQRCode(string(saved))
	}
	form := exporters[kind]
	if form == nil {
		return nil, fmt.Errorf("unknown form %q", kind)
	}
	run, err := script.Load(saved, nil)
	if err != nil {
		return nil, err
	}
	var out bytes.Buffer
	if err := form(&out, run.Config(), run.Events()); err != nil {
		return nil, err
	}
	return out.Bytes(), nil
}
