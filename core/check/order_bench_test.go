//go:build unix

package check_test

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/suite"
)

// BenchmarkTwentyClientsOnOneKey compares the time to play and check 20,000 operations with that for 2,000.
func BenchmarkTwentyClientsOnOneKey(b *testing.B) {
	runOf := func(each int) func() {
		return func() {
			checker := played(b, fmt.Sprintf(`add-nodes 3 voters=(1,2,3)
campaign 1
stabilize
add-clients 20 keys=1 think-us=0 operations=%d
run for 500ms
crash 1
`, each)+strings.Repeat("run for 1s\n", each/10))
			require.Len(b, checker.Requests(math.MaxInt), 20*each)
			require.Empty(b, checker.Violations())
		}
	}
	suite.ReportRatio(b, "10x/1x", runOf(100), runOf(1000))
}
