package script

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/history"
)

func TestCommonLinesTakeOneOrTwoBytes(t *testing.T) {
	asText := func(line string) []byte { return append([]byte{lineText}, line+"\n"...) }
	for line, want := range map[string][]byte{
		"tick 2 count=7":                 {lineByte(lineTick, 2), 7},
		"deliver 2.9":                    {lineByte(lineDeliver, 2), 8}, // 4 after the last one, as a signed varint
		"process-ready 2":                {lineByte(lineReady, 2)},
		"process-append-thread 2":        {lineByte(lineAppend, 2)},
		"process-apply-thread 2":         {lineByte(lineApply, 2)},
		fingerprintKeyword + " 01020304": {lineFingerprint, 1, 2, 3, 4},
		"deliver 2.9 now":                nil, // these stay text
		"deliver 2.9+1":                  nil,
		"process-ready S2":               nil,
		"process-append-thread 2 now":    nil,
		"process-apply-thread 2 now":     nil,
	} {
		if want == nil {
			want = asText(line)
		}
		require.Equal(t, want, appendShort(nil, line, map[core.NodeID]uint32{2: 5}), line)
	}
}

func TestEarlyAndRegularEventsHaveFingerprints(t *testing.T) {
	var ids []history.EventID
	for id := history.EventID(1); id <= 3*fingerprintInterval; id++ {
		if hasFingerprint(id) {
			ids = append(ids, id)
		}
	}
	require.Equal(t, []history.EventID{1, 2, 4, 8, 16, fingerprintInterval, 2 * fingerprintInterval, 3 * fingerprintInterval}, ids)
}
