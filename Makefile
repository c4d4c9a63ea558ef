# The project's commands. Most of them only call the go command; the real work is in the Go packages.
SHELL = bash
.SHELLFLAGS = -euo pipefail -c
.DEFAULT_GOAL := help

# The go command must not edit go.mod, and need not ask Git for the version.
export GOFLAGS = -mod=readonly -buildvcs=false

# These packages are also compiled for the browser, so make check checks them for both platforms.
BROWSER_PACKAGES = ./wasm/... ./core/... ./memstore ./fsm ./web
# make test reports how much of these packages the tests cover.
ENGINE_PACKAGES = ./memstore,./fsm,./core/...
# The seed of the random tests, so that make test does the same each time. With SEED=0 every run differs, as in make fuzz.
SEED = 1
# How long each fuzz test runs.
FUZZTIME = 30s
# make fuzz does this many times as many random runs as make test.
RUNS = 10

# npm writes this file at the end of an installation. web/package.json lists only tools that check the page.
NPM_INSTALLED = web/node_modules/.package-lock.json

BROWSER = GOOS=js GOARCH=wasm
COVERAGE = .build/coverage.out
# The output of the tests, as text and as JSON events.
PRINTED = .build/tests.txt
EVENTS = .build/tests.json

.PHONY: help run install package test test-browsers test-a11y test-lighthouse test-slides build check check-js bench bench-web \
	find-breaks screenshots figure16 golden fuzz

help: ## show this list
	@awk -F ':.*## ' '/^[a-z0-9-]+:.*## / { printf "make %-15s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

run: ## build the page and serve it on this machine
	@go run ./tools/glassraft serve

install: ## install the program glassraft, which contains the page, where go install puts programs
	@go run ./tools/pack -install

# PLATFORMS=linux/amd64,darwin/arm64 makes only these.
package: ## write archives for Linux, macOS and Windows and a container image definition into .build/package
	@go run ./tools/pack -platforms "$(PLATFORMS)"

# The last lines are the tests' measurements (testing.T.Attr), the coverage of the engine, and the number of tests.
test: check ## run make check and then every test, including those in a browser
	@go run ./tools/internal/browser/ensure
	@go build -o .build/gotestsum gotest.tools/gotestsum
	@RAPID_SEED=$(SEED) .build/gotestsum --format-hide-empty-pkg --jsonfile $(EVENTS) -- \
		-count=1 -timeout 40m -coverpkg=$(ENGINE_PACKAGES) -coverprofile=$(COVERAGE) ./... | tee $(PRINTED)
	@sed -n 's/.*"=== ATTR  \(.*\)\\n".*/\1/p' $(EVENTS)
	@go tool cover -func $(COVERAGE) | tail -n 1
	@tail -n 1 $(PRINTED)

test-a11y: $(NPM_INSTALLED) ## check the page against WCAG 2.2 AA with axe-core, which npm installs
	@go run ./tools/internal/browser/ensure
	@go build -o .build/gotestsum gotest.tools/gotestsum
	@.build/gotestsum -- -count=1 -timeout 30m -tags a11y ./tools/e2e/a11y

test-slides: $(NPM_INSTALLED) ## test the player in reveal.js, which npm installs, in Chromium, Firefox and WebKit
	@go run ./tools/internal/browser/ensure chromium firefox webkit
	@for browser in chromium firefox webkit; do \
		go test -count=1 -tags slides -run TestPlayerInSlides ./tools/e2e -args -browser=$$browser; \
	done

# Firefox gives keys only to the window in front, so its tests run one after the other.
test-browsers: ## test the page, the installed program and the packages in Chromium, Firefox and WebKit
	@go run ./tools/internal/browser/ensure chromium firefox webkit
	@go build -o .build/gotestsum gotest.tools/gotestsum
	@failed=; for browser in chromium firefox webkit; do \
		echo "In $$browser:"; \
		if test $$browser = firefox; then parallel=-parallel=1; else parallel=; fi; \
		.build/gotestsum -- -count=1 -timeout 3h $$parallel ./tools/internal/browser/driver ./tools/e2e ./tools/pack -args -browser=$$browser || failed+=" $$browser"; \
	done; test -z "$$failed" || { echo "failed in$$failed" >&2; exit 1; }

test-lighthouse: ## require 100 points from Lighthouse, which npm installs, for accessibility and best practices
	@go run ./tools/internal/browser/ensure
	@go test -count=1 -timeout 30m -tags lighthouse ./tools/e2e/a11y

build: ## build the page into dist, for any web server
	@go run ./tools/glassraft build -o dist

# Build Staticcheck instead of running it with go tool: under GOOS=js, that would build Staticcheck itself for the browser.
check: ## check formatting, vet, staticcheck, the import rules and compatibility with earlier releases
	@unformatted=$$(find . -name node_modules -prune -o -name '*.go' -exec gofmt -l {} +); test -z "$$unformatted" || { echo "not formatted:"; echo "$$unformatted"; exit 1; } >&2
	@go vet ./...
	@$(BROWSER) go vet $(BROWSER_PACKAGES)
	@go build -o .build/staticcheck honnef.co/go/tools/cmd/staticcheck
	@.build/staticcheck ./...
	@$(BROWSER) .build/staticcheck $(BROWSER_PACKAGES)
	@go test -count=1 ./tools/internal/imports
	@go run ./tools/internal/api

check-js: $(NPM_INSTALLED) ## check the page's scripts with tsc and ESLint, which npm installs, and the player's package with Node.js
	@cd web && node_modules/.bin/tsc && node_modules/.bin/tsc -p worker && node_modules/.bin/eslint --max-warnings 0 .
	@go test -count=1 -tags npm -run TestNodeResolvesThePlayer ./tools/pack

$(NPM_INSTALLED): web/package-lock.json
	@cd web && npm ci --loglevel=error

bench: ## measure the engine
	@go run ./tools/glassraft bench

bench-web: ## measure the page in a browser; AGAINST=COMMIT compares it with the page of that commit
	@go run ./tools/bench/web -against "$(AGAINST)"

find-breaks: ## find a run for each mistake that a driver can make, and shrink it
	@go run ./tools/bench/breaks

screenshots: ## take pictures of the page at interesting moments, light and dark, in four widths
	@go run ./tools/screenshots

figure16: ## repeat the experiment of the Raft paper's Figure 16 with the real library
	@go run ./tools/glassraft bench -figure16

golden: ## rewrite all golden files with the actual outputs; read the diff before you commit it
	@packages=$$(go list -f '{{range .TestImports}}{{.}} {{end}}{{range .XTestImports}}{{.}} {{end}}{{.ImportPath}}' ./... \
		| awk '/github.com\/cockroachdb\/datadriven / { print $$NF }'); \
	test -n "$$packages" || { echo "no package has golden files" >&2; exit 1; }; \
	go test -count=1 $$packages -rewrite

fuzz: ## run each fuzz test for FUZZTIME (default 30s), and RUNS (default 10) times as many random runs as make test
	@go test -count=1 -timeout 0 -run 'TestAnythingAtAll|TestEveryWeather' -v ./core/history -rapid.checks $$((100 * $(RUNS))) | grep -v "OK, passed"
	@tests=$$(grep -ro --include='*_test.go' --exclude-dir=node_modules '^func Fuzz[A-Za-z0-9_]*' . | sed 's|/[^/]*:func |:|' | sort -u); \
	test -n "$$tests" || { echo "no package has fuzz tests" >&2; exit 1; }; \
	for test in $$tests; do \
		echo "$$test"; \
		go test -run '^$$' -fuzz "^$${test#*:}$$" -fuzztime $(FUZZTIME) "$${test%%:*}"; \
	done
