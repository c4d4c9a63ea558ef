package stop

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestEveryKindHasOneRank(t *testing.T) {
	var kinds []Kind
	for k := range kindCount {
		kinds = append(kinds, k)
	}
	require.ElementsMatch(t, kinds, byRank)
}
