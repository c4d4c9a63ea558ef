package script

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Lines that only lack the version line don't count towards errorsMax, so there can be any number of them.
func TestSkippingLinesTakesLinearTime(t *testing.T) {
	t.Parallel()
	const lines = 1000
	text, encoding, err := decode(strings.Repeat("crash leader\n", lines))
	require.NoError(t, err)
	p := newFileParser(text, encoding)
	require.Error(t, p.parseLines())
	require.Less(t, p.lineReads, 20*lines)
}
