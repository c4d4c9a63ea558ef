package docs_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/web"
)

func TestUpgradingNamesTheCurrentRelease(t *testing.T) {
	t.Parallel()
	release := web.Version[:strings.LastIndex(web.Version, ".")]
	require.Contains(t, pages(t)["../../../docs/upgrading.md"], "The current release is "+release+".")
}
