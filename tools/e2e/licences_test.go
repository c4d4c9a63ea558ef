package e2e_test

import (
	"testing"

	"github.com/stretchr/testify/require"
)

const raftsLicence = `(?m)^==== go\.etcd\.io/raft/v3 v\S+: LICENSE ====$`

func TestSlowLicencesOpenFromTheMenu(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	evaluate[any](p, `void (globalThis.open = (address) => { globalThis.opened = address; return null; })`)
	p.menu("licences")
	require.Regexp(t, raftsLicence, evaluate[string](p, `fetch(opened).then((answer) => answer.text())`))
}

func TestSlowSingleFileOffersItsLicences(t *testing.T) {
	t.Parallel()
	p := openSingle(t, "#lesson.first-election.3", nil)
	p.waitText("lesson-step", "step 3 of ")
	name, text := p.Download(t, func() { p.menu("licences") })
	require.Equal(t, "licences.txt", name)
	require.Regexp(t, raftsLicence, string(text))
	p.requireHealthy()
}
