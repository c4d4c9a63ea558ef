package timeline

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOnlyASharedDomainIsLeftOut(t *testing.T) {
	t.Parallel()
	for names, want := range map[string]string{
		"a.example.org b.example.org": "a b", "a.example.org a.example.com": "a.example.org a.example.com",
		"a.example.org b": "a.example.org b", "192.0.2.1 193.0.2.1": "192.0.2.1 193.0.2.1",
		"a.example.org .example.org": "a.example.org .example.org",
	} {
		require.Equal(t, strings.Fields(want), withoutDomain(strings.Fields(names)))
	}
}
