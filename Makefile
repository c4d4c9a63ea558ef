# The project's commands. Most of them only call the go command; the real work is in the Go packages.
SHELL = bash
.SHELLFLAGS = -euo pipefail -c
.DEFAULT_GOAL := help

# The go command must not edit go.mod, and need not ask Git for the version. The other settings save about a third of the time
# for compiling: no debugger reads the programs, the compiler makes much garbage and keeps little, and tools/pack and the tests
# that work in a copy of the sources find most packages already compiled.
export GOFLAGS = -mod=readonly -buildvcs=false -trimpath -gcflags=all=-dwarf=false -ldflags=-w
export CGO_ENABLED = 0
export GOGC = 400
# Measurements run with Go's default.
bench bench-web find-breaks find-bugs figure16 test-etcd: GOGC = 100

# The seed of the random tests, so that make test does the same each time. With SEED=0 every run differs, as in make fuzz.
SEED = 1
# How long each fuzz test runs.
FUZZTIME = 30s
# make fuzz does this many times as many random runs as make test.
RUNS = 10
# The browsers of make test-browsers.
BROWSERS = chromium firefox webkit

# These packages are also compiled for the browser, so make check checks them for both platforms.
BROWSER_PACKAGES = ./wasm/... ./core/... ./memstore ./fsm ./web
# make cover reports how much of these packages the tests cover.
ENGINE_PACKAGES = ./memstore,./fsm,./core/...

# The tests in tools/internal/makefile compare the following lists with the sources. The packages that take longest come first.
#
# The tests of these packages start a browser or another program. Go's test cache can't know what that reads.
UNCACHED_PACKAGES = ./tools/e2e ./tools/glassraft/... ./tools/site ./wasm/source ./wasm ./tools/bench ./tools/bench/bugs \
	./tools/bench/web ./tools/internal/api ./tools/internal/browser/... ./tools/internal/docs ./tools/internal/gocommand \
	./tools/internal/imports ./tools/internal/licences ./tools/pack ./tools/traced ./tools/translations ./core/logs/internal/quote
# These have tests whose names start with TestSlow.
SLOW_PACKAGES = ./tools/e2e ./tools/pack ./tools/internal/docs ./tools/site ./tools/glassraft/... ./tools/internal/lessons \
	./tools/translations ./wasm/source ./wasm/mirror ./core/history ./core/find ./core/check ./core/challenge ./core/export \
	./core/logs ./core/schedule ./core/script ./core/view ./tools/bench ./tools/bench/figure16 ./wasm ./wasm/app \
	./wasm/app/session ./wasm/lesson ./wasm/scene ./wasm/share
# These have goroutines, channels or locks outside their tests.
CONCURRENT_PACKAGES = ./core/find/... ./core ./tools/glassraft/... ./docs/driver ./memstore ./tools/bench \
	./tools/internal/browser/driver ./tools/site ./tools/site/internal/dist ./tools/site/serve ./wasm/lesson/player
# The build tags that name no platform, and the packages that have them.
TAGS = a11y,etcd,lighthouse,npm,slides,with_tla
TAGGED_PACKAGES = ./core ./core/export ./core/logs/internal/etcdtest ./core/logs/internal/fact ./tools/e2e/... ./tools/pack
# The site is compiled with inlining only in these.
INLINED_PACKAGES = runtime internal/runtime/... internal/abi internal/goarch sync/atomic cmp iter maps slices go.etcd.io/raft/...

# make run optimises only these packages of the command.
COMPRESSORS = compress/flate github.com/andybalholm/brotli

# vet and Staticcheck check the browser's packages with the site's settings, so that they find them already compiled.
FOR_BROWSER = GOOS=js GOARCH=wasm GOWASM=, GOFLAGS="$(GOFLAGS) -gcflags=all=-l $(INLINED_PACKAGES:%=-gcflags=%=)"

# npm writes this file at the end of an installation. web/package.json lists only tools that check the page.
NPM_INSTALLED = web/node_modules/.package-lock.json
COVERAGE = .build/coverage.out
# The output of a target's tests, as text and as JSON events.
PRINTED = .build/$@.txt
EVENTS = .build/$@.json
# The site that all tests share: see tools/site/sitetest.
SITE = .build/test-site

GOTESTSUM = RAPID_SEED=$(SEED) GLASSRAFT_SITE="$(CURDIR)/$(SITE)" .build/gotestsum --format-hide-empty-pkg --jsonfile $(EVENTS)
# go test would repeat a part of the go vet in make check.
TEST_FLAGS = -vet=off -timeout 50m
GO_TEST = $(GOTESTSUM) -- $(TEST_FLAGS) -count=1
# Prints the tests' measurements (testing.T.Attr), and then the number of tests.
PRINT_SUMMARY = sed -n 's/.*"=== ATTR  \(.*\)\\n".*/\1/p' $(EVENTS); tail -n 1 $(PRINTED)

.PHONY: help run install package gotestsum test-setup install-browsers test test-slow test-race test-a11y test-slides test-journeys \
	test-browsers test-lighthouse test-etcd test-all cover build check check-js check-workflows bench bench-web find-breaks find-bugs \
	screenshots pictures figure16 golden fuzz translations

help: ## show this list
	@awk -F ':.*## ' '/^[a-z0-9-]+:.*## / { printf "make %-15s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

# Optimising the command would take longer than it saves here. The page's programs have flags of their own.
# It doesn't use go run, which reports Ctrl-C as an error.
run: GOFLAGS += '-gcflags=all=-N -l -dwarf=false' $(COMPRESSORS:%=-gcflags=%=-dwarf=false)
run: ## build the page and serve it on this machine
	@echo "Compiling the command. The first time, the page is ready after a minute or two." >&2
	@go build -o .build/glassraft ./tools/glassraft
	@exec .build/glassraft serve

install: ## install the program glassraft, which contains the page, where go install puts programs
	@go run ./tools/pack -install

# PLATFORMS=linux/amd64,darwin/arm64 makes only these.
package: ## write archives for Linux, macOS and Windows and a container image definition into .build/package
	@go run ./tools/pack -platforms "$(PLATFORMS)"

gotestsum:
	@go build -o .build/gotestsum gotest.tools/gotestsum

# Installs Chromium if there is none, and meanwhile builds the site with the quickest compression.
test-setup: gotestsum
	@go run ./tools/internal/browser/ensure & \
	go run ./tools/glassraft build -brotli 1 -o $(SITE) >/dev/null; wait $$!

install-browsers:
	@go run ./tools/internal/browser/ensure $(BROWSERS)

# Go's test cache doesn't see the seed, so only the usual one may use it.
MAIN_TESTS = go test -json $(TEST_FLAGS) -skip ^TestSlow $(if $(filter 1,$(SEED)),,-count=1)
# Both groups of packages run under one gotestsum, which counts all tests. The second group also runs if the first fails.
# The import rules belong to make check.
test: test-setup ## run the main tests: the engine, the page's model, every lesson and challenge, and each feature in Chromium
	@cached=$$(go list -e ./... | grep -vxF "$$(go list -e $(UNCACHED_PACKAGES))" | xargs); \
	uncached="$(filter-out ./tools/internal/imports,$(UNCACHED_PACKAGES))"; \
	both="$(MAIN_TESTS) $$cached; status=\$$?; $(MAIN_TESTS) -count=1 $$uncached && exit \$$status"; \
	$(GOTESTSUM) --raw-command -- bash -c "$$both" | tee $(PRINTED)
	@$(PRINT_SUMMARY)

test-slow: test-setup ## run the tests that make test leaves out: those whose names start with TestSlow
	@$(GO_TEST) -run '^TestSlow' $(SLOW_PACKAGES) | tee $(PRINTED)
	@$(PRINT_SUMMARY)

# The race detector needs cgo. -short skips the tests of the browser drivers, and those of the command's signals and parallel processes.
test-race: test-setup ## run the race detector on every package that has goroutines or locks outside its tests
	@CGO_ENABLED=1 $(GO_TEST) -race -short $(CONCURRENT_PACKAGES)
	@CGO_ENABLED=1 $(GO_TEST) -race ./tools/internal/browser/driver
	@CGO_ENABLED=1 $(GO_TEST) -race -run 'Signal|Interrupted|RealCommand' ./tools/glassraft/... ./tools/bench

test-a11y: $(NPM_INSTALLED) test-setup ## check the page against WCAG 2.2 AA with axe-core, which npm installs
	@$(GO_TEST) -tags a11y ./tools/e2e/a11y

test-slides: $(NPM_INSTALLED) test-setup ## test the player in reveal.js, which npm installs, in Chromium, Firefox and WebKit
	@go run ./tools/internal/browser/ensure chromium firefox webkit
	@for browser in chromium firefox webkit; do \
		$(GO_TEST) -tags slides -run TestPlayerInSlides ./tools/e2e -args -browser=$$browser; \
	done

# $(call test_in,BROWSERS,ARGUMENTS) runs tests in each browser. Firefox gives keys only to the window in front, so its tests run
# one after the other.
test_in = failed=; for browser in $(1); do \
		echo "In $$browser:"; \
		if test $$browser = firefox; then parallel=-parallel=1; else parallel=; fi; \
		$(GO_TEST) $$parallel $(2) -args -browser=$$browser || failed+=" $$browser"; \
	done; test -z "$$failed" || { echo "failed in$$failed" >&2; exit 1; }

test-journeys: test-setup install-browsers ## run the browser tests of make test in Firefox and WebKit
	@$(call test_in,$(filter-out chromium,$(BROWSERS)),-skip '^TestSlow' ./tools/e2e)

test-browsers: test-setup install-browsers ## test the page, the installed program and the packages in Chromium, Firefox and WebKit
	@$(call test_in,$(BROWSERS),-timeout 3h ./tools/internal/browser/driver ./tools/e2e ./tools/pack)

test-lighthouse: test-setup ## require 100 points from Lighthouse, which npm installs, for accessibility and best practices
	@$(GO_TEST) -tags lighthouse ./tools/e2e/a11y

# The clusters mostly wait, so more of them run at once than there are cores. LOGS=FOLDER keeps their logs there.
LOGS = .build/etcd/logs
test-etcd: gotestsum ## bring about faults in real etcd on 127.0.0.1 and check the reports, and find the known messages in etcd's source
	@test "$$(uname)" = Linux || { echo "make test-etcd needs Linux" >&2; exit 1; }
	@$(GO_TEST) -tags etcd -run Source ./core/logs/internal/fact
	@$(GO_TEST) -tags etcd -parallel 12 ./core/logs/internal/etcdtest -args -logs "$(abspath $(LOGS))"

# make test and make test-slow have already run the browser tests in Chromium.
test-all: BROWSERS = firefox webkit
test-all: test check test-slow test-race check-js check-workflows test-a11y test-lighthouse test-slides test-browsers test-etcd ## run every check and every test

cover: gotestsum ## print how much of the engine its own tests cover, and write .build/coverage.out
	@$(GO_TEST) -coverpkg=$(ENGINE_PACKAGES) -coverprofile=$(COVERAGE) ./memstore ./fsm ./core/...
	@go tool cover -func $(COVERAGE) | tail -n 1

build: ## build the page into dist, for any web server
	@go run ./tools/glassraft build -o dist

# Build Staticcheck instead of running it with go tool: under GOOS=js, that would build Staticcheck itself for the browser.
# All build tags are checked together, because vet reads every dependency again for each set of tags.
# The files for other platforms than Linux and the browser only get a check of their types, in tools/internal/imports.
check: ## check formatting, go.mod, vet and staticcheck with every build tag, the import rules, the values in translations and compatibility with earlier releases
	@unformatted=$$(find . -name node_modules -prune -o -name '*.go' -exec gofmt -l {} +); test -z "$$unformatted" || { echo "not formatted:"; echo "$$unformatted"; exit 1; } >&2
	@go mod tidy -diff
	@go vet ./...
	@$(FOR_BROWSER) go vet $(BROWSER_PACKAGES)
	@go build -o .build/staticcheck honnef.co/go/tools/cmd/staticcheck
	@.build/staticcheck ./...
	@$(FOR_BROWSER) .build/staticcheck $(BROWSER_PACKAGES)
	@go vet -tags $(TAGS) $(TAGGED_PACKAGES)
	@.build/staticcheck -tags $(TAGS) $(TAGGED_PACKAGES)
	@go test -count=1 -vet=off ./tools/internal/imports ./tools/internal/translation
	@go run ./tools/internal/api

check-js: $(NPM_INSTALLED) ## check the page's scripts with tsc and ESLint, which npm installs, and the player's package with Node.js
	@cd web && node_modules/.bin/tsc && node_modules/.bin/tsc -p src/worker && node_modules/.bin/eslint --max-warnings 0 .
	@go test -count=1 -vet=off -tags npm -run 'NodeResolvesThePlayer' ./tools/pack

# go run with a version keeps actionlint out of go.mod, and so out of the module graph of programs that import the engine.
check-workflows: ## check the GitHub workflows with actionlint
	@go run github.com/rhysd/actionlint/cmd/actionlint@v1.7.12 .github/workflows/*.yml

$(NPM_INSTALLED): web/package-lock.json
	@cd web && npm ci --loglevel=error

bench: ## measure the engine
	@go run ./tools/glassraft bench

bench-web: ## measure the page in a browser; AGAINST=COMMIT compares it with the page of that commit, ONLY=TEXT chooses measurements by name
	@go run ./tools/bench/web -against "$(AGAINST)" -only "$(ONLY)"

find-breaks: ## find a run for each mistake of a driver and each missing rule of Raft, and shrink it
	@go run ./tools/bench/breaks

# BUGS=PATTERN searches only for the bugs whose SET/NAME matches. SCRIPTS=FOLDER keeps the scripts there.
find-bugs: ## seed bugs into a copy of etcd/raft, and measure how soon find notices each
	@go run ./tools/bench/bugs -run '$(value BUGS)' -keep "$(SCRIPTS)"

screenshots: ## take pictures of the page at interesting moments, light and dark, in four widths
	@go run ./tools/screenshots

pictures: ## renew the README's animation and the manual's picture from the real page
	@go run ./tools/screenshots -docs

figure16: ## repeat the experiment of the Raft paper's Figure 16 with the real library
	@go run ./tools/glassraft bench -figure16

golden: ## rewrite all golden files with the actual outputs; read the diff before you commit it
	@packages=$$(go list -f '{{range .TestImports}}{{.}} {{end}}{{range .XTestImports}}{{.}} {{end}}{{.ImportPath}}' ./... \
		| awk '/github.com\/cockroachdb\/datadriven / { print $$NF }'); \
	test -n "$$packages" || { echo "no package has golden files" >&2; exit 1; }; \
	go test -count=1 $$packages -rewrite

# LANG is also the shell's locale, so it only counts on the command line.
translations: ## bring the PO files up to date with the sources, and list what is missing; LANG=de starts a language
	@go run ./tools/translations -start "$(if $(filter command line,$(origin LANG)),$(LANG))"

fuzz: ## run each fuzz test for FUZZTIME (default 30s), and RUNS (default 10) times as many random runs as make test
	@go test -count=1 -timeout 0 -run 'Test(Slow)?(AnythingAtAll|EveryWeather)' -v ./core/history -rapid.checks $$((100 * $(RUNS))) | grep -v "OK, passed"
	@tests=$$(grep -ro --include='*_test.go' --exclude-dir=node_modules '^func Fuzz[A-Za-z0-9_]*' . | sed 's|/[^/]*:func |:|' | sort -u); \
	test -n "$$tests" || { echo "no package has fuzz tests" >&2; exit 1; }; \
	for test in $$tests; do \
		echo "$$test"; \
		go test -run '^$$' -fuzz "^$${test#*:}$$" -fuzztime $(FUZZTIME) "$${test%%:*}"; \
	done
