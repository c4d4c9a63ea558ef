package share_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/dialogs/share"
)

func TestAddressStaysInsideTheFramesAttribute(t *testing.T) {
	t.Parallel()
	require.Contains(t, share.EmbedCode(`https://example.org/a&copy/?b="c"&d#lesson.quiz.1`, "1"),
		`<iframe src="https://example.org/a&amp;copy/embed.html?b=&quot;c&quot;&amp;d#lesson.quiz.1" title=`)
}
