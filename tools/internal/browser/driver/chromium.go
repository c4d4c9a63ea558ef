package driver

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	cdpbrowser "github.com/chromedp/cdproto/browser"
	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/css"
	"github.com/chromedp/cdproto/dom"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"glassraft/tools/internal/browser"
)

// disabledFeatures are parts of Chromium that no page can see. Each tab with its own storage gets a window of its own, and
// they would take two thirds of the processor time from its opening to its closing.
var disabledFeatures = []string{
	"Translate", "BlinkGenPropertyTrees", // chromedp's defaults, which this list replaces
	// Every window would render the suggestion lists of its address bar and its toolbar as web pages, in another process.
	"WebUIOmniboxPopup", "WebUIOmniboxAimPopup", "WebUIOmniboxFullPopup", "PreloadTopChromeWebUI", "InitialWebUI", "WebUIReloadButton",
	"SpareRendererForSitePerProcess", // A spare process only serves tabs with the same storage.
}

// v8Flags make a function of a WebAssembly program run 30 times as long before V8 optimises it. Most tabs close before that
// work pays off. Tests that compute for seconds still run optimised code.
const v8Flags = "--wasm-tiering-budget=400000000"

type chromium struct {
	ctx  context.Context
	stop func()
}

func startChromium(ctx context.Context) (Browser, error) {
	allocator, stopAllocator, err := browser.Allocator(ctx,
		chromedp.Flag("disable-features", strings.Join(disabledFeatures, ",")), chromedp.Flag("js-flags", v8Flags))
	if err != nil {
		return nil, err
	}
	browserContext, stopBrowser := chromedp.NewContext(allocator)
	b := &chromium{browserContext, func() { stopBrowser(); stopAllocator() }}
	if err := chromedp.Do(browserContext); err != nil {
		b.stop()
		return nil, fmt.Errorf("start Chromium: %w", err)
	}
	return b, nil
}

func (b *chromium) Open(ctx context.Context) (Tab, error) {
	tab, err := openChromiumTabUntil(ctx, b.ctx, chromedp.WithNewBrowserContext())
	if err != nil {
		return nil, err
	}
	return tab, nil
}

// openChromiumTabUntil opens a tab that works until ctx ends. A tab's context must come from the browser's, so the end of
// ctx is passed on.
func openChromiumTabUntil(ctx, parent context.Context, options ...chromedp.ContextOption) (*ChromiumTab, error) {
	limited, cancel := context.WithCancel(parent)
	unlink := context.AfterFunc(ctx, cancel)
	tab, err := openChromiumTab(limited, options...)
	if err != nil {
		cancel()
		return nil, err
	}
	closeTab := tab.close
	tab.close = func() { closeTab(); unlink(); cancel() }
	return tab, nil
}

func (b *chromium) Close() error {
	err := chromedp.Cancel(b.ctx)
	b.stop()
	return err
}

// ChromiumTab is a tab of Chromium.
type ChromiumTab struct {
	// Context is the tab's chromedp context, for commands that only Chromium has.
	Context context.Context
	close   func()
	media   []*emulation.MediaFeature // All overrides so far, because each command replaces them.

	mu       sync.Mutex
	messages []Message
}

func openChromiumTab(parent context.Context, options ...chromedp.ContextOption) (*ChromiumTab, error) {
	ctx, closeTab := chromedp.NewContext(parent, options...)
	tab := &ChromiumTab{Context: ctx}
	console := chromedp.Console(ctx) // Subscribes now, so that nothing is missed.
	listening := make(chan struct{})
	go func() {
		defer close(listening)
		for message, err := range console {
			if err != nil {
				return // The tab is closed.
			}
			tab.mu.Lock()
			isError := message.Type == chromedp.ConsoleError || message.Type == chromedp.ConsoleException
			tab.messages = append(tab.messages, Message{isError, message.String()})
			tab.mu.Unlock()
		}
	}()
	tab.close = func() { closeTab(); <-listening }
	if err := errors.Join(tab.disableInspection(), tab.Resize(tabWidth, tabHeight, false)); err != nil {
		tab.close()
		return nil, err
	}
	return tab, nil
}

// disableInspection switches off what chromedp asks of every tab and no test reads: copies of all responses, of the document and
// of its style sheets. The events about requests still arrive.
func (tab *ChromiumTab) disableInspection() error {
	noBuffers := network.EnableParams{MaxTotalBufferSize: new(int64), MaxResourceBufferSize: new(int64)}
	_, errNetwork := chromedp.Call(tab.Context, network.Enable, noBuffers)
	_, errCSS := chromedp.Call(tab.Context, css.Disable, cdp.Empty{})
	_, errDOM := chromedp.Call(tab.Context, dom.Disable, cdp.Empty{})
	return errors.Join(errNetwork, errCSS, errDOM)
}

func (tab *ChromiumTab) NewSibling() (Tab, error) { return openChromiumTab(tab.Context) }

func (tab *ChromiumTab) Close() error { tab.close(); return nil }

func (tab *ChromiumTab) Navigate(url string) error {
	return chromedp.Do(tab.Context, chromedp.Navigate(url))
}

func (tab *ChromiumTab) Reload() error { return chromedp.Do(tab.Context, chromedp.Reload()) }

func (tab *ChromiumTab) WaitNavigation(do func()) error {
	_, err := chromedp.RunResponse(tab.Context, func(context.Context, *chromedp.Target) (chromedp.Void, error) {
		do()
		return chromedp.Void{}, nil
	})
	return err
}

func (tab *ChromiumTab) Evaluate(expression string) ([]byte, error) {
	return chromedp.Run(tab.Context, chromedp.Evaluate[[]byte](expression, chromedp.EvalAwaitPromise))
}

func (tab *ChromiumTab) Preload(script string) error {
	params := page.AddScriptToEvaluateOnNewDocumentParams{Source: script}
	_, err := chromedp.Call(tab.Context, page.AddScriptToEvaluateOnNewDocument, params)
	return err
}

func (tab *ChromiumTab) Mouse(event input.DispatchMouseEventParams) error {
	_, err := chromedp.Call(tab.Context, input.DispatchMouseEvent, event)
	return err
}

func (tab *ChromiumTab) Tap(x, y float64) error {
	return chromedp.Do(tab.Context, chromedp.TapXY(x, y))
}

// Keys sends each character with its keydown, as a keyboard does. chromedp.KeyEvent sends it separately, even if the page has cancelled
// the keydown, so one Enter could also press the button that gets the focus next.
func (tab *ChromiumTab) Keys(keys string, modifiers kb.Modifier) error {
	isShortcut := modifiers&^kb.ModifierShift != 0
	for _, key := range keys {
		events := kb.Encode(key)
		down, up := events[0], events[len(events)-1]
		if char := events[1]; char.Type == kb.KeyChar && !isShortcut {
			down.Text, down.UnmodifiedText = char.Text, char.UnmodifiedText
		}
		for _, event := range []input.DispatchKeyEventParams{*down, *up} {
			event.Modifiers |= int64(modifiers)
			if _, err := chromedp.Call(tab.Context, input.DispatchKeyEvent, event); err != nil {
				return err
			}
		}
	}
	return nil
}

func (tab *ChromiumTab) Resize(width, height int64, phone bool) error {
	var options []chromedp.EmulateViewportOption
	if phone {
		options = append(options, chromedp.EmulateMobile, chromedp.EmulateTouch)
	}
	return chromedp.Do(tab.Context, chromedp.EmulateViewport(width, height, options...))
}

func (tab *ChromiumTab) Media(feature, value string) error {
	tab.media = slices.DeleteFunc(tab.media, func(f *emulation.MediaFeature) bool { return f.Name == feature })
	tab.media = append(tab.media, &emulation.MediaFeature{Name: feature, Value: value})
	params := emulation.SetEmulatedMediaParams{Features: tab.media}
	_, err := chromedp.Call(tab.Context, emulation.SetEmulatedMedia, params)
	return err
}

func (tab *ChromiumTab) UserAgent(name string) error {
	params := emulation.SetUserAgentOverrideParams{UserAgent: name}
	_, err := chromedp.Call(tab.Context, emulation.SetUserAgentOverride, params)
	return err
}

func (tab *ChromiumTab) Download(do func()) (file File, err error) {
	dir, err := os.MkdirTemp("", "glassraft-download-")
	if err != nil {
		return file, err
	}
	defer os.RemoveAll(dir)
	eventsEnabled := true
	begun := chromedp.Events(tab.Context, cdpbrowser.DownloadWillBegin)
	ended := chromedp.Events(tab.Context, cdpbrowser.DownloadProgress)
	if _, err := chromedp.Call(tab.Context, cdpbrowser.SetDownloadBehavior, cdpbrowser.SetDownloadBehaviorParams{
		Behavior:         cdpbrowser.SetDownloadBehaviorBehaviorAllowAndName,
		BrowserContextID: chromedp.FromContext(tab.Context).BrowserContextID,
		DownloadPath:     dir,
		EventsEnabled:    &eventsEnabled,
	}); err != nil {
		return file, err
	}
	do()
	for event, err := range begun {
		if err != nil {
			return file, err
		}
		file.Name = event.SuggestedFilename
		break
	}
	for event, err := range ended {
		if err != nil {
			return file, err
		}
		if event.State == cdpbrowser.DownloadProgressStateCompleted {
			file.Content, err = os.ReadFile(filepath.Join(dir, event.GUID))
			return file, err
		}
	}
	return file, tab.Context.Err()
}

func (tab *ChromiumTab) ChooseFile(path string, do func()) error {
	params := page.SetInterceptFileChooserDialogParams{Enabled: true}
	_, err := chromedp.Call(tab.Context, page.SetInterceptFileChooserDialog, params)
	if err != nil {
		return err
	}
	opened := chromedp.Events(tab.Context, page.FileChooserOpened)
	do()
	for event, err := range opened {
		if err != nil {
			return err
		}
		files := dom.SetFileInputFilesParams{Files: []string{path}, BackendNodeID: event.BackendNodeID}
		_, err = chromedp.Call(tab.Context, dom.SetFileInputFiles, files)
		return err
	}
	return tab.Context.Err()
}

func (tab *ChromiumTab) Console() []Message {
	tab.mu.Lock()
	defer tab.mu.Unlock()
	return slices.Clone(tab.messages)
}

func (tab *ChromiumTab) Watch() (func() []Request, error) {
	var requests requestLog[network.RequestID]
	err := chromedp.Listen(tab.Context, func(event any) {
		switch event := event.(type) {
		case *network.EventRequestWillBeSent:
			requests.recordRequest(event.RequestID, event.Request.URL)
		case *network.EventLoadingFailed:
			if !event.Canceled {
				requests.recordFailure(event.RequestID, event.ErrorText)
			}
		case *network.EventResponseReceived:
			if event.Response.Status >= http.StatusBadRequest {
				requests.recordFailure(event.RequestID, http.StatusText(int(event.Response.Status)))
			}
		}
	})
	return requests.list, err
}

func (tab *ChromiumTab) Screenshot() ([]byte, error) {
	return chromedp.Run(tab.Context, chromedp.CaptureScreenshot())
}
