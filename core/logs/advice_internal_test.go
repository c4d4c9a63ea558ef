package logs

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAMixedFileLosesOnlyTheLastResort(t *testing.T) {
	t.Parallel()
	w := &adviser{voice: &voice{diagnosis: &diagnosis{analysis: &analysis{mixedFiles: []int{0}}}}}
	harmless := step{Text: "Bring back etcd-1."}
	require.Equal(t, []step{harmless}, w.safeSteps([]step{harmless, restoreCluster, forceCluster("etcd-2")}))
	require.Empty(t, w.safeSteps([]step{harmless, {Text: "Empty the folder.", replacesData: true}}))
}
