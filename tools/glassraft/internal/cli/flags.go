package cli

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/script"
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
		if args, err = parseFlag(flags, args); err != nil {
			return nil, err
		}
	}
	return others, nil
}

// parseFlag parses the flag at the start of args, and returns the arguments after it. It accepts the same forms as
// package flag, whose errors don't say what to write instead.
func parseFlag(flags *flag.FlagSet, args []string) (rest []string, err error) {
	name, value, hasValue := strings.Cut(strings.TrimPrefix(args[0][1:], "-"), "=")
	f, rest := flags.Lookup(name), args[1:]
	switch {
	case f == nil && slices.Contains(core.ConfigNames(), name):
		if !hasValue && len(rest) > 0 {
			value = rest[0]
		}
		return nil, clusterOptionAsFlag(flags, name, value)
	case f == nil:
		return nil, unknownFlag(flags, name)
	case hasValue:
	case isBoolFlag(f):
		value = "true"
	case len(rest) == 0:
		return nil, fmt.Errorf("-%s needs a value after it; -h describes the flags", name)
	default:
		value, rest = rest[0], rest[1:]
	}
	if err := flags.Set(name, value); err != nil {
		return nil, invalidValue(f, value, err)
	}
	return rest, nil
}

// clusterOptionAsFlag returns the error for an option of the config line that was given as a flag. value is the word
// that follows the name, which may be unrelated.
func clusterOptionAsFlag(flags *flag.FlagSet, name, value string) error {
	setting := name + "=VALUE"
	for _, v := range []string{"true", value} {
		if config := core.BaseConfig(); v != "" && config.SetOption(name, v) == nil {
			setting = name + "=" + v
		}
	}
	switch {
	case flags.Lookup("config") != nil:
		return fmt.Errorf("-%s is an option of the cluster, not a flag; write -config %s", name, setting)
	case flags.Lookup("with") != nil:
		return fmt.Errorf("-%s is an option of the cluster, not a flag; write -with %s to set it for B, or put it in the script's config line", name, setting)
	case flags.Name() == "play":
		return fmt.Errorf(`-%s is an option of the cluster, not a flag; put "config %s" below the first line of the script`, name, setting)
	}
	return unknownFlag(flags, name)
}

// flagSynonyms maps the names that other programs give their flags to those of this one.
var flagSynonyms = map[string]string{
	"port": "addr", "host": "addr", "listen": "addr", "out": "o", "output": "o", "v": "why", "verbose": "why", "explain": "why",
	"update": "rewrite", "j": "cores", "workers": "cores", "parallel": "cores",
}

// unknownFlag returns the error for a name that is not a flag, or flag.ErrHelp.
func unknownFlag(flags *flag.FlagSet, name string) error {
	if name == "h" || name == "help" {
		return flag.ErrHelp
	}
	var names []string
	flags.VisitAll(func(f *flag.Flag) { names = append(names, f.Name) })
	if meant := flagSynonyms[name]; slices.Contains(names, meant) {
		return fmt.Errorf("unknown flag -%s (did you mean -%s?)", name, meant)
	}
	if nearest, found := script.Nearest(name, names); found {
		return fmt.Errorf("unknown flag -%s (did you mean -%s?)", name, nearest)
	}
	return fmt.Errorf("unknown flag -%s; -h lists the flags", name)
}

// unexpectedArgument returns the error for an argument to a subcommand that takes only flags.
func unexpectedArgument(flags *flag.FlagSet, argument string) error {
	var withoutValue *flag.Flag // It took the next flag as its value, so that flag's value was left over.
	flags.Visit(func(f *flag.Flag) {
		if value := f.Value.String(); strings.HasPrefix(value, "-") && flags.Lookup(strings.TrimLeft(value, "-")) != nil {
			withoutValue = f
		}
	})
	switch addr := flags.Lookup("addr"); {
	case withoutValue != nil:
		return UsageError("-%s needs a value after it, but found the flag %s; -h describes the flags", withoutValue.Name, withoutValue.Value)
	case flags.Lookup("o") != nil:
		return UsageError("unexpected argument %q; to say where to write, use -o %[1]s", argument)
	case addr != nil && strings.ContainsAny(argument, "0123456789"):
		return UsageError("unexpected argument %q; to choose the address or port, use -addr, as in -addr %s", argument, addr.DefValue)
	}
	return UsageError("unexpected argument %q; %s takes only flags, which -h lists", argument, flags.Name())
}

// invalidValue returns the error for a value that a flag has rejected with err.
func invalidValue(f *flag.Flag, value string, err error) error {
	getter, isBuiltIn := f.Value.(flag.Getter)
	if !isBuiltIn {
		return fmt.Errorf("-%s: %w", f.Name, err)
	}
	if _, isBool := getter.Get().(bool); isBool {
		return fmt.Errorf("-%s: expected true or false, but found %q", f.Name, value)
	}
	if _, err := strconv.ParseInt(value, 0, 0); !errors.Is(err, strconv.ErrSyntax) {
		return fmt.Errorf("-%s: %s is out of range; -h describes the flags", f.Name, value)
	}
	return fmt.Errorf("-%s: expected a whole number, but found %q", f.Name, value)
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
