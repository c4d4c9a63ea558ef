package advice

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/wording"
)

func TestAMixedFileLosesOnlyTheLastResort(t *testing.T) {
	t.Parallel()
	w := &adviser{Voice: &wording.Voice{Diagnosis: &analysis.Diagnosis{Cluster: &analysis.Cluster{MixedFiles: []int{0}}}}}
	harmless := Step{Text: "Bring back etcd-1."}
	require.Equal(t, []Step{harmless}, w.safeSteps([]Step{harmless, restoreCluster, forceCluster("etcd-2")}))
	require.Empty(t, w.safeSteps([]Step{harmless, {Text: "Empty the folder.", replacesData: true}}))
}
