package main

import (
	"context"

	"glassraft/tools/internal/licences"
	"glassraft/tools/site"
)

// licences returns the licences of Go and of all modules whose code is in the page, or in the program for any platform.
func (c *compiler) licences(ctx context.Context) ([]byte, error) {
	programs := site.Programs()
	for _, p := range platforms {
		programs = append(programs, licences.Program{Package: commandPackage, Tags: buildTags, Env: p.env()})
	}
	return licences.Collect(ctx, c.root, programs...)
}
