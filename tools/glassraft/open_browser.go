package main

import (
	"fmt"
	"io"
	"os/exec"
	"runtime"
)

// openCommands are the commands that open a URL in the user's browser, by operating system. Other systems use xdg-open.
var openCommands = map[string][]string{
	"darwin":  {"open"},
	"windows": {"rundll32", "url.dll,FileProtocolHandler"},
}

// openBrowser opens a URL in the user's browser and waits for the command, which may run until the browser exits.
// If that fails, it prints the URL for the user to open.
func openBrowser(url string, stderr io.Writer) {
	command, known := openCommands[runtime.GOOS]
	if !known {
		command = []string{"xdg-open"}
	}
	opener := exec.Command(command[0], append(command[1:], url)...)
	detach(opener)
	if err := opener.Run(); err != nil {
		fmt.Fprintf(stderr, "No browser opened (%s: %v). Open %s yourself.\n", command[0], err, url)
	}
}
