//go:build !unix

package main

import "os/exec"

// detach does nothing, because Windows already starts the browser as an independent process.
func detach(*exec.Cmd) {}
