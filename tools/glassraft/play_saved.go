package main

import (
	"errors"
	"fmt"
	"io"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/script"
)

// savedRunToScript converts the current branch of a saved run to a script. If the replay diverges from the saved run, it converts
// only the events before the divergence and prints a note.
func savedRunToScript(name, saved string, stderr io.Writer) (*script.File, error) {
	h, err := script.Load([]byte(saved), func() core.Observer { return check.New() })
	if differs, is := errors.AsType[*script.Divergence](err); is && h.Len() > 0 {
		fmt.Fprintf(stderr, "%s: note: only the first %d events, because this release behaves differently after them: %v\n", name, differs.Number-1, err)
	} else if err != nil {
		return nil, err
	}
	if err := h.Seek(h.End(h.At())); err != nil {
		return nil, err
	}
	return script.FileOf(h.Config(), h.Events())
}
