package catalogue

import (
	"strings"

	"glassraft/core/say"
)

// Unpack parses a string of alternating keys and translations, separated by zero bytes. If the string contains no
// translation, it returns nil, which stands for English.
func Unpack(packed string) say.Catalogue {
	parts := strings.Split(packed, "\x00")
	if len(parts) < 2 {
		return nil
	}
	c := make(say.Catalogue, len(parts)/2)
	for i := 1; i < len(parts); i += 2 {
		c[parts[i-1]] = parts[i]
	}
	return c
}
