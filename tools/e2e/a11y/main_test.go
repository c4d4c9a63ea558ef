//go:build a11y || lighthouse

package a11y_test

import (
	"context"
	"errors"
	"os"
	"testing"

	"glassraft/tools/e2e"
	"glassraft/tools/site/sitetest"
	"glassraft/tools/suite"
)

// harness holds the site and the browser that all tests share.
var harness *e2e.Harness

func TestMain(m *testing.M) {
	suite.FullOnlyPackage(m, "every test needs a browser")
	var err error
	if harness, err = e2e.Start(context.Background()); err != nil {
		panic(err)
	}
	status := m.Run()
	if err := errors.Join(harness.Close(), sitetest.Cleanup()); err != nil {
		panic(err)
	}
	os.Exit(status)
}
