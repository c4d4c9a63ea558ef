package grade_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/grade"
)

func TestAClassListWithOnlyAHeaderLacksRows(t *testing.T) {
	t.Parallel()
	for _, class := range []string{"Name,Student ID,Email\n", "Name,Student ID,Email\n,,\n", "Name\n"} {
		_, err := grade.Grade(grade.Input{Class: files("class.csv", class)})
		require.EqualError(t, err, "the class list class.csv: it has no rows with students", class)
	}
}
