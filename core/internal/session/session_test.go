package session

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestCutIsTheInverseOfRequest(t *testing.T) {
	for request, want := range map[string]ID{
		"@alice/3 set x 1": {"alice", 3},
		"@alice/3 \xff  ":  {"alice", 3},
		"set x 1":          {},
		"@alice set x 1":   {},
	} {
		id, command := Cut(request)
		require.Equal(t, want, id, request)
		if id != (ID{}) {
			command = id.Request(command)
		}
		require.Equal(t, request, command)
	}
}
