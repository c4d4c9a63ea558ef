package cli

import (
	"flag"
	"os"
	"strings"
)

// StdinArgument is the argument that stands for standard input, as in other commands.
const StdinArgument = "-"

// parseFlags parses flags anywhere in args and returns the positional arguments. Everything after -- is positional. After
// the first positional argument, the name of an existing file is positional even if it begins with a dash.
func parseFlags(flags *flag.FlagSet, args []string) (others []string, err error) {
	for len(args) > 0 {
		next := args[0]
		if next == "--" {
			return append(others, args[1:]...), nil
		}
		looksLikeFlag := next != StdinArgument && strings.HasPrefix(next, "-")
		if !looksLikeFlag || len(others) > 0 && FileExists(next) {
			others, args = append(others, next), args[1:]
			continue
		}
		words := 1
		if f := flags.Lookup(strings.TrimLeft(next, "-")); f != nil && !isBoolFlag(f) {
			words = min(2, len(args))
		}
		if err := flags.Parse(args[:words]); err != nil {
			return nil, err
		}
		args = args[words:]
	}
	return others, nil
}

// isBoolFlag reports whether a flag takes no value.
func isBoolFlag(f *flag.Flag) bool {
	value, is := f.Value.(interface{ IsBoolFlag() bool })
	return is && value.IsBoolFlag()
}

// FileExists reports whether a file, folder or symbolic link has this name.
func FileExists(name string) bool {
	_, err := os.Lstat(name)
	return err == nil
}
