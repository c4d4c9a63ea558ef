package cli

import (
	"flag"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestFlagsMayFollowFiles(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.WriteFile("-odd.txt", nil, 0o600))
	for _, row := range []struct{ args, others, flags string }{
		{"a -why", "a", "why=true"},
		{"a -o x - --why=false b", "a - b", "o=x why=false"},
		{"-o -- a", "a", "o=--"},
		{"a -- -why -o", "a -why -o", ""},
		{"a -odd.txt -o=x", "a -odd.txt", "o=x"},
	} {
		flags := flag.NewFlagSet("", flag.ContinueOnError)
		flags.Bool("why", false, "")
		flags.String("o", "", "")
		others, err := parseFlags(flags, strings.Fields(row.args))
		require.NoError(t, err, row.args)
		var set []string
		flags.Visit(func(f *flag.Flag) { set = append(set, f.Name+"="+f.Value.String()) })
		require.Equal(t, []string{row.others, row.flags}, []string{strings.Join(others, " "), strings.Join(set, " ")}, row.args)
	}
}
