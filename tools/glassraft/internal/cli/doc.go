// Package cli has what all subcommands of glassraft share: flags and help, exit statuses, interrupts, and safe output.
//
// A [Program] finds the [Subcommand] that a command line names, and runs it. The subcommand's error decides the exit status.
// Everything that it prints passes through escape.go, because much of it comes from other people's files.
//
// The package does none of the subcommands' work. Read program.go, then subcommand.go and status.go. help.go and completion.go
// describe the subcommands to people and to shells.
//
//	program := cli.Program{Subcommands: []cli.Subcommand{playcmd.Subcommand}}
//	os.Exit(program.Run(ctx, os.Args[1:], os.Stdout, os.Stderr))
package cli
