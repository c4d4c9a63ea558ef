package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"slices"
	"strings"
	"time"

	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"glassraft/tools/internal/browser"
	"glassraft/tools/site"
)

// measureTimeout is the time limit for one measurement, in case it hangs.
const measureTimeout = 3 * time.Minute

type options struct {
	only    string
	against string
	turns   int
}

func main() {
	var o options
	flag.StringVar(&o.only, "only", "", "run only the measurements whose `name` contains this text")
	flag.StringVar(&o.against, "against", "", "compare the page with that of this `commit`")
	flag.IntVar(&o.turns, "turns", 5, "how often a comparison measures each page")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	if err := run(ctx, o); err != nil {
		fmt.Fprintln(os.Stderr, "web:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, o options) error {
	if o.turns < 1 {
		return fmt.Errorf("-turns must be 1 or more, but is %d", o.turns)
	}
	chosen := slices.DeleteFunc(slices.Clone(measurements), func(m measurement) bool {
		return !strings.Contains(m.name, o.only) || m.skipInComparison && o.against != ""
	})
	if len(chosen) == 0 {
		return fmt.Errorf("-only %q leaves nothing to measure", o.only)
	}
	root, err := site.Root(ctx)
	if err != nil {
		return err
	}
	now, err := serveCheckout(ctx, root)
	if err != nil {
		return err
	}
	defer now.Close()
	allocator, stopAllocator, err := browser.Allocator(ctx, chromedp.WindowSize(1440, 900))
	if err != nil {
		return err
	}
	defer stopAllocator()
	if o.against == "" {
		return measureAndPrint(allocator, now.URL, chosen)
	}
	before, err := serveCommit(ctx, root, o.against)
	if err != nil {
		return err
	}
	defer before.Close()
	return compare(allocator, before.URL, now.URL, chosen, o.turns)
}

// measureAndPrint does each measurement once and prints its result.
func measureAndPrint(allocator context.Context, url string, chosen []measurement) (failed error) {
	for _, m := range chosen {
		r, err := measure(allocator, url, m)
		if err != nil {
			failed = fmt.Errorf("%s: %w", m.name, err) // Continue with the other measurements.
			fmt.Println(failed)
			continue
		}
		fmt.Printf("%s\n  %s\n", m.name, strings.ReplaceAll(r.Text, "\n", "\n  "))
	}
	return failed
}

// result is the outcome of a measurement: text to print, and the timings for comparisons.
type result struct {
	Text    string   `json:"text"`
	Timings []timing `json:"figures"`
}

type timing struct {
	Name string  `json:"name"`
	Ms   float64 `json:"ms"`
}

// measure opens the page in a new browser with an empty cache, and does one measurement.
func measure(allocator context.Context, url string, m measurement) (result, error) {
	timed, cancel := context.WithTimeout(allocator, measureTimeout)
	defer cancel()
	tab, stop := chromedp.NewContext(timed)
	defer stop()
	if err := prepareTab(tab); err != nil {
		return result{}, err
	}
	if err := openPage(tab, url, m.slowLink); err != nil {
		return result{}, err
	}
	if m.duringLoad {
		return evaluate(tab, m.script)
	}
	if _, err := evaluate(tab, "await glassraft.ready; glassraft.pause(); stepBy('events'); "+m.setup); err != nil {
		return result{}, err
	}
	if m.reloads {
		if err := chromedp.Do(tab, chromedp.Reload()); err != nil {
			return result{}, err
		}
	}
	return evaluate(tab, m.script)
}

// slowNetwork is Lighthouse's mobile network: 1.6 Mbit/s down, 750 kbit/s up, and 150 ms for a round trip.
var slowNetwork = network.Conditions{Latency: 150, DownloadThroughput: 1_600_000 / 8, UploadThroughput: 750_000 / 8}

// openPage opens the site at url in the tab, and waits for its load event.
func openPage(tab context.Context, url, slowLink string) error {
	if slowLink != "" {
		rule := network.EmulateNetworkConditionsByRuleParams{MatchedNetworkConditions: []*network.Conditions{&slowNetwork}}
		if _, err := chromedp.Call(tab, network.EmulateNetworkConditionsByRule, rule); err != nil {
			return err
		}
	}
	return chromedp.Do(tab, chromedp.Navigate(url+"/"+slowLink))
}

// evaluate runs a script in the tab and returns its result.
func evaluate(tab context.Context, script string) (result, error) {
	whole := "(async () => { " + helpersJS + "return { text: await (async () => { " + script + " })(), figures }; })()"
	return chromedp.Run(tab, chromedp.Evaluate[result](whole, chromedp.EvalAwaitPromise))
}

// prepareTab starts the tab's browser, disables its cache, and installs instrumentationJS.
func prepareTab(tab context.Context) error {
	if err := chromedp.Do(tab); err != nil { // starts the browser
		return err
	}
	noCache := network.SetCacheDisabledParams{CacheDisabled: true}
	if _, err := chromedp.Call(tab, network.SetCacheDisabled, noCache); err != nil {
		return err
	}
	instrumentation := page.AddScriptToEvaluateOnNewDocumentParams{Source: instrumentationJS}
	_, err := chromedp.Call(tab, page.AddScriptToEvaluateOnNewDocument, instrumentation)
	return err
}
