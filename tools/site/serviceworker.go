package site

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"strings"

	"glassraft/tools/site/internal/dist"
)

const serviceWorkerSource = "worker/offline.js"

// serviceWorker returns the service worker with the list of the site's files and their shortened hashes. It
// therefore changes whenever a file does, which is how browsers notice a new build. The list leaves out the first screens.
func serviceWorker(all Report) (dist.Asset, error) {
	sums := make(map[string]string)
	for _, file := range all.Files {
		if !strings.HasPrefix(file.Name, dist.FirstScreenPrefix) {
			sums[file.Name] = file.SHA256[:dist.HashLength]
		}
	}
	list, err := json.Marshal(sums) // Marshal sorts the keys, so the output is reproducible.
	if err != nil {
		return dist.Asset{}, fmt.Errorf("site: %w", err)
	}
	version := sha256.Sum256(list)
	text, err := bundle(serviceWorkerSource, nil, map[string]string{
		"BUILD_FILES":   string(list),
		"BUILD_VERSION": `"` + hex.EncodeToString(version[:])[:dist.HashLength] + `"`,
	})
	return dist.Fixed(dist.ServiceWorkerName, text), err
}
