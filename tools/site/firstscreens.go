package site

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"sync"

	"glassraft/tools/internal/gocommand"
	"glassraft/tools/site/internal/dist"
)

// A link to a lesson or a challenge shows its first screen while the program loads. Each screen is a file of its own, such as
// first/lesson.a-write.en.json, which web/src/first-screen.js requests.

// firstScreens holds the files of the screens.
type firstScreens []dist.Asset

// buildFirstScreens draws the first screen of each lesson and challenge in each language.
func buildFirstScreens(ctx context.Context, root string, languages []string) (firstScreens, error) {
	screens, errs := make([]firstScreens, len(languages)), make([]error, len(languages))
	var drawing sync.WaitGroup
	for i, language := range languages {
		drawing.Go(func() { screens[i], errs[i] = drawFirstScreens(ctx, root, language) })
	}
	drawing.Wait()
	return slices.Concat(screens...), cmp.Or(errs...)
}

func drawFirstScreens(ctx context.Context, root, language string) (screens firstScreens, err error) {
	var byLink map[string]json.RawMessage
	text, err := gocommand.Output(ctx, root, nil, "run", "./tools/site/internal/first/screens", language)
	if err == nil {
		err = json.Unmarshal(text, &byLink)
	}
	if err != nil {
		return nil, fmt.Errorf("site: the first screens for %s: %w", language, err)
	}
	for _, link := range slices.Sorted(maps.Keys(byLink)) {
		screens = append(screens, dist.Hashed(dist.FirstScreenPrefix+link+"."+language+".json", byLink[link]))
	}
	return screens, nil
}

// constants returns the constant with which boot.js finds the files: their hashes by link and language.
func (s firstScreens) constants() (map[string]string, error) {
	hashes := map[string]string{}
	for _, file := range s {
		stem := strings.TrimSuffix(file.Source, ".json")
		hashes[path.Base(stem)] = file.Name[len(stem)+1:][:dist.HashLength]
	}
	text, err := json.Marshal(hashes) // Marshal sorts the keys, so the output is reproducible.
	return map[string]string{"BUILD_FIRST_SCREENS": string(text)}, err
}
