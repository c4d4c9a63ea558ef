package main

import (
	"flag"
	"fmt"
	"io"
	"os"
)

// releasesDir is the folder with a file for each release.
const releasesDir = "tools/internal/api/releases"

func main() {
	os.Exit(run(os.Args[1:], os.Stdout, os.Stderr))
}

func run(args []string, stdout, stderr io.Writer) (status int) {
	flags := flag.NewFlagSet("api", flag.ContinueOnError)
	flags.SetOutput(stderr)
	commit := flags.String("record", "", "record the packages' current exports as the release of this `commit`")
	if err := flags.Parse(args); err != nil || flags.NArg() > 0 {
		return 2
	}
	now, err := loadFeatures("./memstore", "./fsm", "./core/...")
	if err == nil && *commit != "" {
		err = recordRelease(releasesDir, *commit, now)
	}
	var missing []string
	if err == nil {
		missing, err = missingFeatures(releasesDir, now)
	}
	if err != nil {
		fmt.Fprintln(stderr, "api:", err)
		return 1
	}
	for _, line := range missing {
		fmt.Fprintln(stdout, line)
	}
	if len(missing) > 0 {
		fmt.Fprintln(stderr, "api: programs written for an earlier release no longer compile: add, but do not rename or remove")
		return 1
	}
	return 0
}
