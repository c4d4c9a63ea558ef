package e2e_test

import (
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/clustertest"
	"glassraft/tools/suite"
)

func TestLinkOfAFailedGoTestShowsTheViolation(t *testing.T) {
	t.Parallel()
	output, failed := suite.Rehearse(t, func(t testing.TB) {
		c := clustertest.New(t, 3, "without=read-majority")
		c.Write(1, "set x 1")
		c.Partition(1)
		c.Write(c.WaitForLeader(), "set x 2")
		c.Read(1, "x")
	})
	require.True(t, failed)
	p := startPageAt(t, nil, regexp.MustCompile(`#run\d\S+`).FindString(output))
	p.waitText("safety", "violated")
	reason := regexp.MustCompile(`violates Linearizability: (.+)`).FindStringSubmatch(output)[1]
	require.Contains(t, evaluate[string](p, "document.body.innerText"), reason)
}
