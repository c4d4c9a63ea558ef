package main

import (
	"encoding/json"
	"log"
	"os"
	"strings"

	"glassraft/core/say"
	"glassraft/tools/internal/translation"
	"glassraft/tools/site/internal/first"
)

func main() {
	catalogues, _ := translation.Catalogues(os.DirFS("web"))
	catalogue := catalogues[os.Args[len(os.Args)-1]] // nil for English
	index, err := os.ReadFile("web/src/index.html")
	if err != nil {
		log.Fatal(err)
	}
	words := wordsOf(string(index), catalogue)
	screens := map[string]first.Screen{}
	for _, start := range first.Starts() {
		say.Use(catalogue) // Like a new page, each screen starts without the texts of the others.
		screen, err := start.Draw()
		if err != nil {
			log.Fatalf("%s: %v", start.Link, err)
		}
		screen.Words = words
		screens[start.Link] = screen
	}
	if err := json.NewEncoder(os.Stdout).Encode(screens); err != nil { // It sorts the keys, so the output is reproducible.
		log.Fatal(err)
	}
}

// wordsOf returns the part of a catalogue that translates the texts and attributes of a page.
func wordsOf(page string, catalogue say.Catalogue) say.Catalogue {
	words := say.Catalogue{}
	for _, piece := range strings.FieldsFunc(page, func(r rune) bool { return strings.ContainsRune(`<>"`, r) }) {
		if text := strings.TrimSpace(piece); catalogue[text] != "" {
			words[text] = catalogue[text]
		}
	}
	return words
}
