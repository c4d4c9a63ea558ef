package main

import (
	"context"
	"flag"
	"fmt"
	"io"
	"strings"
	"text/tabwriter"

	"glassraft/tools/glassraft/internal/cli"
	"glassraft/web"
)

var listSubcommand = cli.Subcommand{
	Name:      "list",
	Arguments: "[lessons|challenges]",
	Summary:   "list the names of the built-in lessons and challenges",
	Examples: []cli.Example{
		{Command: "list", Description: "print all names with their titles"},
		{Command: "list challenges", Description: "print only the challenges"},
	},
	Details:     "You can pass these names to play, find and grade, and use them in links to the web app.",
	Completions: map[string]func() []string{"": func() []string { return []string{"lessons", "challenges"} }},
	Prepare:     func(*flag.FlagSet) cli.RunFunc { return listCourse },
}

func listCourse(_ context.Context, args []string, stdout, _ io.Writer) error {
	only := ""
	if len(args) > 0 {
		only = args[0]
	}
	isKind := only == "" || only == "lessons" || only == "challenges"
	if len(args) > 1 || !isKind {
		return cli.UsageError(`expected "lessons", "challenges" or no argument, but found %q`, strings.Join(args, " "))
	}
	w := tabwriter.NewWriter(stdout, 0, 0, 2, ' ', 0)
	if only != "challenges" {
		for _, l := range web.Lessons() {
			fmt.Fprintf(w, "%s\tlesson\t%s\n", l.Name, l.Title)
		}
	}
	if only != "lessons" {
		for _, c := range web.Challenges() {
			fmt.Fprintf(w, "%s\tchallenge\t%s\n", c.Name, c.Title)
		}
	}
	return w.Flush()
}
