//go:build a11y || lighthouse

package a11y_test

import (
	"flag"
	"fmt"
	"testing"

	"glassraft/tools/site/sitetest"
)

func TestMain(m *testing.M) {
	flag.Parse()
	if testing.Short() {
		fmt.Println("skipped: every test needs a browser")
		return
	}
	sitetest.Main(m)
}
