package driver

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp/kb"
)

type firefoxTab struct {
	browser       *firefox
	ctx           context.Context
	context, user string // BiDi's names for the tab and for its storage.

	mu       sync.Mutex
	messages []Message
	awaited  map[string]chan bidiMessage // By the event's method: see awaitEvent.
	requests requestLog[string]
}

func (b *firefox) open(ctx context.Context, user string) (*firefoxTab, error) {
	params := map[string]any{"type": "window", "userContext": user}
	created, err := bidiCall[struct{ Context string }](ctx, b.bidi, "browsingContext.create", params)
	if err != nil {
		return nil, err
	}
	tab := &firefoxTab{browser: b, ctx: ctx, context: created.Context, user: user}
	tab.awaited = make(map[string]chan bidiMessage)
	b.bidi.listen(tab.context, tab.handleEvent)
	return tab, tab.Resize(tabWidth, tabHeight, false)
}

func (tab *firefoxTab) NewSibling() (Tab, error) { return tab.browser.open(tab.ctx, tab.user) }

func (tab *firefoxTab) Close() error {
	tab.browser.bidi.listen(tab.context, nil)
	_, err := bidiCall[emptyObject](context.WithoutCancel(tab.ctx), tab.browser.bidi, "browsingContext.close", tab.withContext(nil))
	return err
}

// withContext adds the tab to a command's parameters.
func (tab *firefoxTab) withContext(parameters map[string]any) map[string]any {
	if parameters == nil {
		parameters = make(map[string]any)
	}
	parameters["context"] = tab.context
	return parameters
}

func (tab *firefoxTab) call(method string, parameters map[string]any) error {
	_, err := bidiCall[emptyObject](tab.ctx, tab.browser.bidi, method, parameters)
	return err
}

// stackTrace is the call stack of a console message or an exception.
type stackTrace struct {
	CallFrames []struct {
		URL        string
		LineNumber int // counted from 0
	}
}

func (s stackTrace) location() string {
	if len(s.CallFrames) == 0 {
		return ""
	}
	return fmt.Sprintf(" (%s:%d)", s.CallFrames[0].URL, s.CallFrames[0].LineNumber+1)
}

// handleEvent handles an event of the tab.
func (tab *firefoxTab) handleEvent(event bidiMessage) {
	var params struct {
		Level, Text, Type string
		ErrorText         string
		Request           struct{ Request, URL string }
		Response          struct{ Status int }
		StackTrace        stackTrace
	}
	if err := json.Unmarshal(event.Params, &params); err != nil {
		return // It is not one of the events below.
	}
	tab.mu.Lock()
	defer tab.mu.Unlock()
	switch event.Method {
	case "log.entryAdded":
		text := params.Level + ": " + params.Text + params.StackTrace.location()
		tab.messages = append(tab.messages, Message{IsError: params.Level == "error", Text: text})
	case "network.beforeRequestSent":
		tab.requests.recordRequest(params.Request.Request, params.Request.URL)
	case "network.responseCompleted":
		if params.Response.Status >= http.StatusBadRequest {
			tab.requests.recordFailure(params.Request.Request, http.StatusText(params.Response.Status))
		}
	case "network.fetchError":
		switch params.ErrorText {
		case "NS_BINDING_ABORTED", "NS_BASE_STREAM_CLOSED": // The page cancelled it.
		default:
			tab.requests.recordFailure(params.Request.Request, params.ErrorText)
		}
	}
	if waiting := tab.awaited[event.Method]; waiting != nil {
		delete(tab.awaited, event.Method)
		waiting <- event
	}
}

// awaitEvent calls do and returns the parameters of the next event with the given method.
func awaitEvent[P any](tab *firefoxTab, method string, do func()) (params P, err error) {
	next := make(chan bidiMessage, 1)
	tab.mu.Lock()
	tab.awaited[method] = next
	tab.mu.Unlock()
	do()
	select {
	case event := <-next:
		return params, json.Unmarshal(event.Params, &params)
	case <-tab.ctx.Done():
		return params, fmt.Errorf("%s did not come: %w", method, tab.ctx.Err())
	}
}

func (tab *firefoxTab) Navigate(url string) error {
	return tab.call("browsingContext.navigate", tab.withContext(map[string]any{"url": url, "wait": "complete"}))
}

func (tab *firefoxTab) Reload() error {
	return tab.call("browsingContext.reload", tab.withContext(map[string]any{"wait": "complete"}))
}

func (tab *firefoxTab) WaitNavigation(do func()) error {
	_, err := awaitEvent[emptyObject](tab, "browsingContext.load", do)
	return err
}

// remoteValue is a JavaScript value in the page: a primitive, or a handle to an object.
type remoteValue struct {
	Type, Handle string
	Value        json.RawMessage
}

func (tab *firefoxTab) Evaluate(expression string) ([]byte, error) {
	value, err := tab.evaluate("script.evaluate", map[string]any{"expression": expression, "target": tab.withContext(nil)})
	if err == nil && value.Handle != "" {
		value, err = tab.evaluate("script.callFunction", map[string]any{
			"functionDeclaration": "(value) => JSON.stringify(value)", "target": tab.withContext(nil), "arguments": []any{map[string]string{"handle": value.Handle}},
		})
		if err == nil && value.Type == "string" {
			var text string
			err = json.Unmarshal(value.Value, &text)
			return []byte(text), err
		}
	}
	return value.Value, err
}

// evaluate runs one of the commands that evaluate something in the page.
func (tab *firefoxTab) evaluate(method string, parameters map[string]any) (value remoteValue, err error) {
	parameters["awaitPromise"] = true
	parameters["resultOwnership"] = "root" // Returns a handle, with which JSON.stringify can find the object.
	parameters["serializationOptions"] = map[string]any{"maxObjectDepth": 0}
	answer, err := bidiCall[struct {
		Result           remoteValue
		ExceptionDetails struct{ Text string }
	}](tab.ctx, tab.browser.bidi, method, parameters)
	if err == nil && answer.ExceptionDetails.Text != "" {
		err = errors.New(answer.ExceptionDetails.Text)
	}
	return answer.Result, err
}

func (tab *firefoxTab) Preload(script string) error {
	return tab.call("script.addPreloadScript", map[string]any{"functionDeclaration": "() => {" + script + "\n}", "contexts": []string{tab.context}})
}

func (tab *firefoxTab) perform(actions []inputSource) error {
	return tab.call("input.performActions", tab.withContext(map[string]any{"actions": actions}))
}

func (tab *firefoxTab) Mouse(event input.DispatchMouseEventParams) error {
	actions, err := mouseActions(event)
	if err != nil {
		return err
	}
	return tab.perform(actions)
}

func (tab *firefoxTab) Tap(x, y float64) error { return tab.perform(tapActions(x, y)) }

func (tab *firefoxTab) Keys(keys string, modifiers kb.Modifier) error {
	return tab.perform(keyActions(keys, modifiers))
}

func (tab *firefoxTab) Resize(width, height int64, _ bool) error {
	return tab.call("browsingContext.setViewport", tab.withContext(map[string]any{"viewport": map[string]int64{"width": width, "height": height}}))
}

// mediaOverrides maps media features to the properties with which Firefox's developer tools override them.
var mediaOverrides = map[string]string{
	"prefers-color-scheme":   "prefersColorSchemeOverride",
	"prefers-reduced-motion": "prefersReducedMotionOverride",
}

func (tab *firefoxTab) Media(feature, value string) error {
	override, ok := mediaOverrides[feature]
	if !ok {
		return fmt.Errorf("can't set %s in Firefox", feature)
	}
	_, err := tab.evaluate("script.evaluate", map[string]any{
		"target": map[string]string{"context": tab.browser.chrome},
		"expression": fmt.Sprintf(`ChromeUtils.importESModule("chrome://remote/content/shared/NavigableManager.sys.mjs")
			.NavigableManager.getBrowsingContextById(%q).%s = %q`, tab.context, override, value),
	})
	return err
}

func (tab *firefoxTab) UserAgent(name string) error {
	return tab.call("emulation.setUserAgentOverride", map[string]any{"userAgent": name, "contexts": []string{tab.context}})
}

func (tab *firefoxTab) Download(do func()) (file File, err error) {
	dir, err := os.MkdirTemp("", "glassraft-download-")
	if err != nil {
		return file, err
	}
	defer os.RemoveAll(dir)
	if err := tab.call("browser.setDownloadBehavior", map[string]any{
		"downloadBehavior": map[string]string{"type": "allowed", "destinationFolder": dir}, "userContexts": []string{tab.user},
	}); err != nil {
		return file, err
	}
	ended, err := awaitEvent[struct{ Status, Filepath string }](tab, "browsingContext.downloadEnd", do)
	if err != nil {
		return file, err
	}
	if ended.Status != "complete" {
		return file, fmt.Errorf("the download ended: %s", ended.Status)
	}
	file.Name = filepath.Base(ended.Filepath)
	file.Content, err = os.ReadFile(ended.Filepath)
	return file, err
}

func (tab *firefoxTab) ChooseFile(path string, do func()) error {
	asked, err := awaitEvent[struct{ Element json.RawMessage }](tab, "input.fileDialogOpened", do)
	if err != nil {
		return err
	}
	return tab.call("input.setFiles", tab.withContext(map[string]any{"element": asked.Element, "files": []string{path}}))
}

func (tab *firefoxTab) Console() []Message {
	tab.mu.Lock()
	defer tab.mu.Unlock()
	return slices.Clone(tab.messages)
}

func (tab *firefoxTab) Watch() (func() []Request, error) {
	err := tab.call("session.subscribe", map[string]any{
		"events":   []string{"network.beforeRequestSent", "network.responseCompleted", "network.fetchError"},
		"contexts": []string{tab.context},
	})
	return tab.requests.list, err
}

func (tab *firefoxTab) Screenshot() ([]byte, error) {
	picture, err := bidiCall[struct{ Data string }](tab.ctx, tab.browser.bidi, "browsingContext.captureScreenshot", tab.withContext(nil))
	if err != nil {
		return nil, err
	}
	return base64.StdEncoding.DecodeString(strings.TrimSpace(picture.Data))
}
