package main

import (
	"fmt"
	"os"

	"glassraft/tools/internal/browser"
)

func main() {
	names := []browser.Name{browser.Chromium}
	if len(os.Args) > 1 {
		names = nil
		for _, name := range os.Args[1:] {
			names = append(names, browser.Name(name))
		}
	}
	for _, name := range names {
		path, err := browser.Ensure(os.Stderr, name)
		if err != nil {
			fmt.Fprintln(os.Stderr, "browser:", err)
			os.Exit(1)
		}
		fmt.Println(path)
	}
}
