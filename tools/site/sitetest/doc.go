// Package sitetest provides a built site for tests, so that they don't each compile and compress the programs.
//
// If the environment variable GLASSRAFT_SITE is set, it is the absolute path of a site that is already built:
//
//	go run ./tools/glassraft build -brotli 1 -o .build/test-site
//	GLASSRAFT_TESTS=full GLASSRAFT_SITE=$PWD/.build/test-site go test -count=1 -timeout 1h ./tools/...
//
// Otherwise the package builds the site once per test binary, in a temporary folder, which TestMain must remove:
//
//	func TestMain(m *testing.M) { sitetest.Main(m) }
//
//	func TestSomething(t *testing.T) {
//		built := sitetest.Shared(t) // skips the test in the quick suite
//		...
//	}
package sitetest
