package main

import (
	"context"
	"flag"
	"fmt"
	"io"

	"glassraft/tools/glassraft/internal/cli"
	"glassraft/tools/site"
)

var buildSubcommand = cli.Subcommand{
	Name:    "build",
	Summary: "write the web app into a folder that any web server can serve",
	Examples: []cli.Example{
		{Command: "build -o dist", Description: "write the site into the folder dist"},
		{Command: "build -single glassraft.html", Description: "write one file that opens without a server"},
		{Command: "build -single demo.html -open first-election", Description: "write such a file that opens a lesson"},
	},
	FlagGroups: []cli.FlagGroup{{Names: []string{"o", "single", "open", "share-anyway"}}},
	Prepare:    prepareBuild,
}

func prepareBuild(flags *flag.FlagSet) cli.RunFunc {
	dir := flags.String("o", "dist", "`folder` to write the site into")
	quality := flags.Int("brotli", defaultQuality(),
		fmt.Sprintf("brotli `quality`, 0 to %d; %d takes minutes and makes the files a tenth smaller", site.BrotliMax, site.BrotliMax))
	single := flags.String("single", "", "instead of a folder, write the whole web app as one HTML `file` that opens without a server")
	open := flags.String("open", "", "with -single, the `file` of a lesson, a challenge or a run that the page opens")
	shareAnyway := flags.Bool("share-anyway", false, "with -open, accept text that looks like a comment, although students will see it")
	return func(ctx context.Context, _ []string, stdout, _ io.Writer) error {
		if *quality < 0 || *quality > site.BrotliMax {
			return cli.UsageError("-brotli must be from 0 to %d, but is %d", site.BrotliMax, *quality)
		}
		if *dir == "" {
			return cli.UsageError("-o is empty; name a folder")
		}
		if *open != "" && *single == "" {
			return cli.UsageError("-open needs -single, as in: -single demo.html -open %s", *open)
		}
		if *shareAnyway && *open == "" {
			return cli.UsageError("-share-anyway needs -open")
		}
		if *single != "" {
			opened, err := readOpened(ctx, *open, *shareAnyway)
			if err != nil {
				return err
			}
			size, err := writeSingleFile(ctx, *single, opened)
			if err == nil {
				fmt.Fprintf(stdout, "%s: %d bytes\n", *single, size)
			}
			return err
		}
		report, err := writeSite(ctx, *dir, *quality)
		if err != nil {
			return err
		}
		return report.Print(stdout)
	}
}
