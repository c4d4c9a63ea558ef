package main

import (
	"encoding/json"
	"log"
	"os"
	"slices"
	"strings"

	"glassraft/core/say"
	"glassraft/tools/internal/translation"
	"glassraft/tools/site/internal/first"
)

func main() {
	catalogues, _ := translation.Catalogues(os.DirFS("web"))
	catalogue := catalogues[os.Args[len(os.Args)-1]]
	if catalogue == nil {
		log.Fatal("want a language that has translations in the folder web")
	}
	for _, narrow := range []bool{false, true} {
		translated, english := firstTexts(catalogue, narrow), firstTexts(nil, narrow)
		for _, e := range english {
			i := slices.IndexFunc(translated, func(other elementText) bool { return other.key == e.key })
			isTranslated := i >= 0 && translated[i].text != e.text
			if isTranslated && catalogue[e.text] == "" {
				catalogue[e.text] = translated[i].text
			}
		}
	}
	if err := json.NewEncoder(os.Stdout).Encode(catalogue); err != nil { // It sorts the keys, so the output is reproducible.
		log.Fatal(err)
	}
}

// elementText is the text of the element with a key.
type elementText struct{ key, text string }

// firstTexts returns the texts of the first picture in the language of a catalogue, as web/src/translate.js looks them up.
func firstTexts(catalogue say.Catalogue, narrow bool) (texts []elementText) {
	say.Use(catalogue)
	elements, err := first.Home(narrow)
	if err != nil {
		log.Fatal(err)
	}
	for _, e := range elements {
		if text := strings.TrimSpace(e.Text); text != "" {
			texts = append(texts, elementText{e.Key, text})
		}
	}
	return texts
}
