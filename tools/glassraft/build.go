package main

import (
	"context"
	"flag"
	"fmt"
	"io"

	"glassraft/tools/site"
)

func prepareBuild(flags *flag.FlagSet) runFunc {
	dir := flags.String("o", "dist", "`folder` to write the site into")
	quality := flags.Int("brotli", defaultQuality(),
		fmt.Sprintf("brotli `quality`, 0 to %d; %d takes minutes and makes the files a tenth smaller", site.BrotliMax, site.BrotliMax))
	single := flags.String("single", "", "write one HTML `file` instead, with everything in it, which opens without a server")
	return func(ctx context.Context, _ []string, stdout, _ io.Writer) error {
		if *quality < 0 || *quality > site.BrotliMax {
			return usageError("-brotli %d: want 0 to %d", *quality, site.BrotliMax)
		}
		if *dir == "" {
			return usageError("-o is empty: want a folder")
		}
		if *single != "" {
			size, err := writeSingleFile(ctx, *single)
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
