package scenario

import (
	"fmt"
	"hash/crc32"
	"strings"
)

// testTemplate is the source of a test. Its arguments are the checksum and the script.
const testTemplate = `// This test was saved from Glassraft's web app. It repeats a run, and checks how the run ends.
//
// It needs a module that can import Glassraft. To make one, run these commands next to a checkout named glassraft:
//
//	mkdir cases
//	cd cases
//	go mod init cases
//	go mod edit -replace glassraft=../glassraft
//	go get glassraft/core/...
//
// Put this file into that directory, and run:
//
//	go test -run TestRun_%08[1]x
//
// PlayScript returns the cluster, so you can add steps of your own. See docs/library.md in the checkout.

package cases

import (
	"testing"

	"glassraft/core/clustertest"
)

func TestRun_%08[1]x(t *testing.T) {
	const script = %[2]s
	clustertest.PlayScript(t, script)
}
`

// GoTest returns the name and the source of a Go file with a test that plays a script. The names of the file and the
// test contain the script's checksum, so that several such files can share a package.
func GoTest(script string) (name, source string) {
	sum := crc32.ChecksumIEEE([]byte(script))
	// A raw string can't hold a backtick. A script's commands escape all other characters that it can't hold.
	literal := "`" + strings.ReplaceAll(script, "`", "` + \"`\" + `") + "`"
	return fmt.Sprintf("run_%08x_test.go", sum), fmt.Sprintf(testTemplate, sum, literal)
}
