package textedit

import (
	"bytes"
	"fmt"
)

// ReplaceOnce replaces a text that must occur exactly once.
func ReplaceOnce(page []byte, old, new string) ([]byte, error) {
	if n := bytes.Count(page, []byte(old)); n != 1 {
		return nil, fmt.Errorf("holds %s %d times, want once", old, n)
	}
	return bytes.Replace(page, []byte(old), []byte(new), 1), nil
}
