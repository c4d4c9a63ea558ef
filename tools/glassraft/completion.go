package main

import (
	"context"
	"flag"
	"io"

	"glassraft/tools/glassraft/internal/cli"
)

// completionSubcommand returns glassraft completion for a program. p is read only when the subcommand runs.
func completionSubcommand(p *cli.Program) cli.Subcommand {
	run := func(_ context.Context, shells []string, stdout, _ io.Writer) error {
		if len(shells) != 1 {
			return cli.UsageError("name one shell: bash, zsh or fish")
		}
		text, err := p.Completion(shells[0])
		if err == nil {
			_, err = io.WriteString(stdout, text)
		}
		return err
	}
	return cli.Subcommand{
		Name:        "completion",
		Arguments:   "SHELL",
		Summary:     "print a script that sets up tab completion in bash, zsh or fish",
		Examples:    []cli.Example{{Command: "completion bash", Description: "print the script for bash"}},
		Details:     completionDetails,
		Completions: map[string]func() []string{"": func() []string { return cli.Shells }},
		Prepare:     func(*flag.FlagSet) cli.RunFunc { return run },
	}
}

const completionDetails = `
For bash, add this to ~/.bashrc: eval "$(glassraft completion bash)"

For zsh, add this to ~/.zshrc, after compinit: eval "$(glassraft completion zsh)"

For fish, add this to ~/.config/fish/config.fish: glassraft completion fish | source
`
