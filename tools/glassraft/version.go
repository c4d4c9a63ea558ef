package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"runtime"
	"runtime/debug"
	"slices"

	"glassraft/tools/glassraft/internal/cli"
	"glassraft/web"
)

// raftModule is the module path of etcd/raft. A bug report needs its version as well as ours.
const raftModule = "go.etcd.io/raft/v3"

var versionSubcommand = cli.Subcommand{
	Name:    "version",
	Summary: "print the versions of Glassraft, etcd/raft and Go",
	Examples: []cli.Example{
		{Command: "version", Description: "print what a bug report should include"},
	},
	Prepare: prepareVersion,
}

func prepareVersion(*flag.FlagSet) cli.RunFunc {
	return func(_ context.Context, _ []string, stdout, _ io.Writer) error {
		info, ok := debug.ReadBuildInfo()
		if !ok {
			return errors.New("this program was built without modules, so it does not know the library's version")
		}
		fmt.Fprintf(stdout, "glassraft v%s%s\n", web.Version, describeCommit(info))
		for _, module := range info.Deps {
			if module.Path == raftModule {
				fmt.Fprintln(stdout, module.Path, module.Version)
			}
		}
		page := "built from the sources"
		if embeddedSite != nil {
			page = "contained in this program"
		}
		_, err := fmt.Fprintf(stdout, "%s %s/%s\npage: %s\n", info.GoVersion, runtime.GOOS, runtime.GOARCH, page)
		return err
	}
}

// describeCommit returns the commit of a build in brackets, or "" if it is unknown.
func describeCommit(info *debug.BuildInfo) string {
	i := slices.IndexFunc(info.Settings, func(s debug.BuildSetting) bool { return s.Key == "vcs.revision" })
	switch {
	case i < 0:
		return ""
	case slices.Contains(info.Settings, debug.BuildSetting{Key: "vcs.modified", Value: "true"}):
		return fmt.Sprintf(" (commit %.12s, modified)", info.Settings[i].Value)
	}
	return fmt.Sprintf(" (commit %.12s)", info.Settings[i].Value)
}
