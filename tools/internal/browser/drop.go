package browser

import (
	"encoding/base64"
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// These are the parts of the expression that DropScript returns.
const (
	dropStart = `(() => { const dataTransfer = new DataTransfer();`
	dropFile  = `dataTransfer.items.add(new File([Uint8Array.from(atob(%q), (letter) => letter.charCodeAt(0))], %q));`
	dropEnd   = `
		const drop = new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true });
		document.body.dispatchEvent(drop);
	})()`
)

// DropScript returns a JavaScript expression that drops the files that match some patterns on the page, all at once.
func DropScript(patterns ...string) (string, error) {
	var script strings.Builder
	script.WriteString(dropStart)
	for _, pattern := range patterns {
		names, _ := filepath.Glob(pattern) // A malformed pattern matches nothing.
		if len(names) == 0 {
			return "", fmt.Errorf("no file matches %s", pattern)
		}
		for _, name := range names {
			content, err := os.ReadFile(name)
			if err != nil {
				return "", err
			}
			fmt.Fprintf(&script, dropFile, base64.StdEncoding.EncodeToString(content), filepath.Base(name))
		}
	}
	script.WriteString(dropEnd)
	return script.String(), nil
}
