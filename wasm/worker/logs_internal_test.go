package main

import (
	"io"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
	"glassraft/wasm/mode/logview"
)

func TestExplainAnswersForThePage(t *testing.T) {
	t.Parallel()
	open := func() (io.Reader, error) { return os.Open("../../core/logs/testdata/leader-killed/etcd-1.log.gz") }
	answer, err := explainLogs([]logs.Source{{Name: "etcd-1.log.gz", Open: open}})
	require.NoError(t, err)
	m, err := logview.Decode(answer)
	require.NoError(t, err)
	require.Contains(t, m.Text(false, ""), "etcd-1 won the election for term 3")

	_, err = explainLogs([]logs.Source{{Name: "x", Open: func() (io.Reader, error) { return strings.NewReader("x"), nil }}})
	require.ErrorIs(t, err, logs.ErrNoRaft)
}
