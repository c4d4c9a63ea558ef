package catalogue_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/say"
	"glassraft/wasm/internal/catalogue"
)

func TestUnpack(t *testing.T) {
	t.Parallel()
	for packed, want := range map[string]say.Catalogue{
		"":                     nil,
		"a":                    nil,
		"a\x00甲\x00b":          {"a": "甲"},
		"a\x00甲\x00\x04b\x00乙": {"a": "甲", "\x04b": "乙"},
	} {
		require.Equal(t, want, catalogue.Unpack(packed), "%q", packed)
	}
}
