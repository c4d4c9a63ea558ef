package logs_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
)

// People call a new member like the one that it replaces.
func TestANewMemberWithAnOldName(t *testing.T) {
	t.Parallel()
	all := plain(t, sample(t, "member-replaced/*"))
	for i := range all {
		all[i].text = strings.ReplaceAll(all[i].text, "etcd-4", "etcd-2")
	}
	r := read(t, all)
	text := explain(t, r, logs.Options{})
	for _, phrase := range []string{
		"etcd-2-1548 was removed.", "etcd-2-25b9 was added as a learner", "- etcd-1 (17a863e47a170912)", "- etcd-2-1548 (15486e0d33829868), no longer a member",
	} {
		require.Contains(t, text, phrase)
	}
	require.NotContains(t, text, "S2")
	require.NotContains(t, explain(t, r, logs.Options{Anonymous: true}), "1548")
}
