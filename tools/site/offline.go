package site

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
)

const (
	offlineSource = "worker/" + offlineName
	// offlineName is the service worker. It must be next to the pages, and its name must never change: browsers look for a
	// new version at this address.
	offlineName = "offline.js"
)

// offlineWorker returns the service worker with the list of the site's files and the beginnings of their hashes. So it
// changes with each of them, and the browser notices a new build.
func offlineWorker(all Report) (content, error) {
	sums := make(map[string]string)
	for _, file := range all.Files {
		sums[file.Name] = file.SHA256[:hashLetters]
	}
	list, err := json.Marshal(sums) // sorted
	if err != nil {
		return content{}, fmt.Errorf("site: %w", err)
	}
	version := sha256.Sum256(list)
	text, err := bundle(offlineSource, nil, map[string]string{
		"BUILD_FILES":   string(list),
		"BUILD_VERSION": `"` + hex.EncodeToString(version[:])[:hashLetters] + `"`,
	})
	return content{offlineName, offlineName, text}, err
}
