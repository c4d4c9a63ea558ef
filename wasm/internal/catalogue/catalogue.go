package catalogue

import (
	"strings"

	"glassraft/core/say"
)

// Unpack returns the catalogue whose keys and translations alternate in a text, with zero bytes between them. It returns nil, which
// stands for English, if there are none.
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
