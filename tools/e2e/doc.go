// Package e2e tests the page in a real browser: it builds the site that ships, serves it on loopback, and drives
// Chromium or, with the flag -browser, Firefox or WebKit.
//
// It never looks inside the program: it uses the page's API, the data-testid attributes and the frame counter, and waits
// for them, never for a fixed time. One site and one browser serve all tests; each test opens its own tab, with storage of
// its own. In Chromium, a tab usually inherits an earlier tab's process and compiled code, as processes.go describes.
//
// Loading the page costs a processor second and a click a few hundredths, so small tests share a page as subtests. There are
// three kinds of test:
//
//   - Those in module_*_test.go and patch_test.go run one JavaScript module and start no program.
//   - A journey uses one feature as a user would. Together, the journeys execute every module of web/src.
//   - All other tests are named TestSlow...: special cases, failures, and every lesson, window size or row of a table.
//
// A new feature gets one journey. make test-full runs all tests in Chromium. In Firefox and WebKit, make test-journeys runs the first
// kind and eleven journeys, and make test-long-journeys the first two kinds. If a test does more in the long suite, name it in the
// Makefile's test-long-chromium.
//
// Tests use the methods of Tab for whatever the browsers do differently. The package tools/internal/browser/driver has the
// differences, and unsupported_test.go lists what a browser can't do.
//
// Read harness.go (the site and the browser), tab.go (what a test does with them) and page_test.go (how the running page is
// driven), then any test, such as acceptance_test.go.
//
//	p := openPage(t)
//	require.Equal(t, "Glassraft", evaluate[string](p, "document.title"))
package e2e
