//go:build !unix

package gocommand

import "os/exec"

// killChildrenOnCancel does nothing: Windows sends Ctrl-C to every process of the console.
func killChildrenOnCancel(*exec.Cmd) {}
