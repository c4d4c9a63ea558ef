package driver

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp/kb"
)

// recordConsole is run at the start of each page, because WebKit's driver can't read the console. An error that the page
// handles does not count.
const recordConsole = `{
	const messages = [];
	const take = () => messages.splice(0).filter(({ event }) => !event?.defaultPrevented);
	Object.defineProperty(globalThis, "recordedConsole", { value: take });
	addEventListener("error", (event) => {
		const { message } = event;
		if (message && !message.startsWith("ResizeObserver loop")) { // This is not an error: the rest follows in the next frame.
			messages.push({ event, IsError: true, Text: "exception: " + message });
		}
	});
	addEventListener("unhandledrejection", (event) => messages.push({ event, IsError: true, Text: "exception: " + event.reason }));
	for (const level of ["log", "info", "warn", "error"]) {
		const write = console[level];
		console[level] = (...values) => {
			messages.push({ IsError: level === "error", Text: level + ": " + values.join(" ") });
			write.apply(console, values);
		};
	}
}`

type webkitTab struct {
	instance *webkitInstance
	ctx      context.Context
	window   string
	release  func() // Returns the instance to the pool. It is nil in sibling tabs.
	preload  string
	media    map[string]string
	messages []Message
	tapped   bool // the pointer was last used as a finger
}

func openWebKitTab(ctx context.Context, s *webkitInstance) (*webkitTab, error) {
	window, err := webdriverCall[struct{ Handle string }](ctx, http.MethodPost, s.session+"/window/new", map[string]string{"type": "window"})
	if err != nil {
		return nil, err
	}
	tab := &webkitTab{instance: s, ctx: ctx, window: window.Handle, preload: recordConsole}
	tab.media = make(map[string]string)
	return tab, tab.Resize(tabWidth, tabHeight, false)
}

func (tab *webkitTab) NewSibling() (Tab, error) { return openWebKitTab(tab.ctx, tab.instance) }

func (tab *webkitTab) Close() error {
	tab.ctx = context.WithoutCancel(tab.ctx)
	if _, err := webkitCall[any](tab, http.MethodDelete, "/window", nil); err != nil {
		return err
	}
	tab.instance.current = nil
	// The driver refuses all commands while a closed window is the one that gets them, even to open another.
	if err := tab.instance.switchWindow(tab.ctx, tab.instance.window); err != nil {
		return err
	}
	if tab.release != nil {
		tab.release()
	}
	return nil
}

// webkitCall sends a command for the tab.
func webkitCall[V any](tab *webkitTab, method, path string, parameters any) (value V, err error) {
	if tab.instance.current != tab {
		if err := tab.instance.switchWindow(tab.ctx, tab.window); err != nil {
			return value, err
		}
		tab.instance.current = tab
		tab.instance.proxy.setPreload(tab.preload)
	}
	value, err = webdriverCall[V](tab.ctx, method, tab.instance.session+path, parameters)
	if err != nil {
		err = fmt.Errorf("%s %s: %w", method, path, err)
	}
	return value, err
}

func (tab *webkitTab) post(path string, parameters any) error {
	_, err := webkitCall[any](tab, http.MethodPost, path, parameters)
	return err
}

func (tab *webkitTab) Navigate(url string) error {
	tab.readConsole()
	if err := tab.post("/url", map[string]string{"url": url}); err != nil || url == "about:blank" {
		return err
	}
	// On a busy machine, the driver can answer before the new page has run its scripts.
	return tab.waitFor(`document.readyState === "complete" && location.href !== "about:blank"`)
}

func (tab *webkitTab) Reload() error {
	tab.readConsole()
	return tab.post("/refresh", emptyObject{})
}

func (tab *webkitTab) WaitNavigation(do func()) error {
	tab.readConsole()
	// After Back, the page may return from the browser's cache, with its variables.
	const mark = `globalThis.isLeft = true, addEventListener("pageshow", (e) => e.persisted && delete globalThis.isLeft)`
	if _, err := tab.Evaluate("void (" + mark + ")"); err != nil {
		return err
	}
	do()
	return tab.waitFor(`document.readyState === "complete" && globalThis.isLeft === undefined`)
}

func (tab *webkitTab) waitFor(condition string) error {
	return poll(tab.ctx, func() (bool, error) {
		holds, err := tab.Evaluate(condition)
		return err == nil && string(holds) == "true", nil // Between the two pages, the driver returns an error.
	})
}

func (tab *webkitTab) Evaluate(expression string) ([]byte, error) {
	value, err := webkitCall[struct{ JSON, Error *string }](tab, http.MethodPost, "/execute/async", map[string]any{
		"args": []any{},
		"script": `const done = arguments[0];
			(async () => (` + expression + `
			))().then(
				(value) => done({ json: JSON.stringify(value) ?? null }),
				(error) => done({ error: String(error) }),
			);`,
	})
	if err == nil && value.Error != nil {
		err = errors.New(*value.Error)
	}
	if err != nil || value.JSON == nil {
		return nil, err
	}
	return []byte(*value.JSON), nil
}

func (tab *webkitTab) Preload(script string) error {
	tab.preload += "\n{" + script + "\n}"
	if tab.instance.current == tab {
		tab.instance.proxy.setPreload(tab.preload)
	}
	return nil
}

func (tab *webkitTab) perform(actions []inputSource) error {
	return tab.post("/actions", map[string]any{"actions": actions})
}

func (tab *webkitTab) Mouse(event input.DispatchMouseEventParams) error {
	if tab.tapped {
		if err := tab.setPointerType("mouse"); err != nil {
			return err
		}
		tab.tapped = false
	}
	if event.Type == input.DispatchMouseEventTypeMouseWheel && event.Modifiers != 0 {
		return tab.wheelWithKeys(event)
	}
	actions, err := mouseActions(event)
	if err != nil {
		return err
	}
	return tab.perform(actions)
}

// wheelWithKeys turns the wheel from a script, because WebKit's driver forgets which keys are held.
func (tab *webkitTab) wheelWithKeys(event input.DispatchMouseEventParams) error {
	held := kb.Modifier(event.Modifiers)
	_, err := tab.Evaluate(fmt.Sprintf(`void document.elementFromPoint(%[1]v, %[2]v).dispatchEvent(new WheelEvent("wheel", {
		clientX: %[1]v, clientY: %[2]v, deltaX: %v, deltaY: %v, ctrlKey: %v, shiftKey: %v,
		bubbles: true, cancelable: true, composed: true,
	}))`, event.X, event.Y, event.DeltaX, event.DeltaY, held&kb.ModifierCtrl != 0, held&kb.ModifierShift != 0))
	return err
}

// Tap makes the pointer pass for a finger, because WebKitGTK's driver performs a touch with the mouse. It stays one until the
// next mouse event, since the mouse keeps hovering over whatever moves below it.
func (tab *webkitTab) Tap(x, y float64) error {
	if err := tab.setPointerType("touch"); err != nil {
		return err
	}
	tab.tapped = true
	return tab.perform(tapActions(x, y))
}

func (tab *webkitTab) setPointerType(kind string) error {
	const define = `void Object.defineProperty(PointerEvent.prototype, "pointerType", { get: () => %q })`
	_, err := tab.Evaluate(fmt.Sprintf(define, kind))
	return err
}

func (tab *webkitTab) Keys(keys string, modifiers kb.Modifier) error {
	return tab.perform(keyActions(keys, modifiers))
}

// resizePatience is how long Resize waits for the page's new size before it tries again.
const resizePatience = 10 * time.Second

// Resize makes the window larger than the page by the space that the browser needs around it. That space can change
// after it has been measured, when the bar of downloads appears, so Resize repeats until the page has the right size.
func (tab *webkitTab) Resize(width, height int64, _ bool) error {
	for {
		frame, err := tab.evaluateSize("outerWidth - innerWidth", "outerHeight - innerHeight")
		if err != nil {
			return err
		}
		if err := tab.post("/window/rect", map[string]int64{"width": width + frame.Width, "height": height + frame.Height}); err != nil {
			return err
		}
		isResized, retryAt := false, time.Now().Add(resizePatience)
		err = poll(tab.ctx, func() (bool, error) {
			page, err := tab.evaluateSize("innerWidth", "innerHeight")
			isResized = page == size{width, height}
			return isResized || time.Now().After(retryAt), err
		})
		if isResized || err != nil {
			return err
		}
	}
}

type size struct{ Width, Height int64 }

// evaluateSize evaluates two expressions in the page.
func (tab *webkitTab) evaluateSize(width, height string) (s size, err error) {
	text, err := tab.Evaluate("({ Width: " + width + ", Height: " + height + " })")
	if err == nil {
		err = json.Unmarshal(text, &s)
	}
	return s, err
}

// waitUntil waits until a condition is true in the page.
func (tab *webkitTab) waitUntil(condition string) error {
	return poll(tab.ctx, func() (bool, error) {
		is, err := tab.Evaluate(condition)
		return string(is) == "true", err
	})
}

func (tab *webkitTab) Media(feature, value string) error {
	tab.media[feature] = value
	if err := tab.instance.setMedia(maps.Clone(tab.media)); err != nil {
		return err
	}
	return tab.waitUntil(fmt.Sprintf("matchMedia(%q).matches", "("+feature+": "+value+")"))
}

// UserAgent changes what scripts see. WebKit's driver can't change what servers see.
func (tab *webkitTab) UserAgent(name string) error {
	return tab.Preload(fmt.Sprintf(`Object.defineProperty(Navigator.prototype, "userAgent", { get: () => %q });`, name))
}

// Download also restores the page's size, because the browser lists downloads in a bar below the page.
func (tab *webkitTab) Download(do func()) (file File, err error) {
	before, err := tab.evaluateSize("innerWidth", "innerHeight")
	if err != nil {
		return file, err
	}
	dir := filepath.Join(tab.instance.home, "downloads")
	if err := errors.Join(os.RemoveAll(dir), os.Mkdir(dir, 0o700)); err != nil {
		return file, err
	}
	do()
	err = poll(tab.ctx, func() (bool, error) {
		entries, err := os.ReadDir(dir)
		if err != nil || len(entries) == 0 {
			return false, err
		}
		file.Name = entries[0].Name()
		was := len(file.Content)
		file.Content, err = os.ReadFile(filepath.Join(dir, file.Name))
		return was > 0 && len(file.Content) == was, err // It is complete if it no longer grows.
	})
	return file, errors.Join(err, tab.Resize(before.Width, before.Height, false))
}

// ChooseFile also shows the page's file input for a moment, because the driver can only choose files for elements of the page.
func (tab *webkitTab) ChooseFile(path string, do func()) error {
	if _, err := tab.Evaluate(`void (HTMLInputElement.prototype.click = function () {
		delete HTMLInputElement.prototype.click;
		globalThis.fileInput = this;
		document.body.append(this);
	})`); err != nil {
		return err
	}
	do()
	if err := tab.waitUntil("globalThis.fileInput !== undefined"); err != nil {
		return err
	}
	element, err := webkitCall[map[string]string](tab, http.MethodPost, "/execute/sync", map[string]any{"script": "return fileInput", "args": []any{}})
	if err != nil {
		return err
	}
	for _, id := range element {
		if err := tab.post("/element/"+id+"/value", map[string]string{"text": path}); err != nil {
			return err
		}
	}
	_, err = tab.Evaluate("fileInput.remove()")
	return err
}

func (tab *webkitTab) Console() []Message {
	tab.readConsole()
	return tab.messages
}

// readConsole collects the current page's console messages, which a navigation would discard.
func (tab *webkitTab) readConsole() {
	text, err := tab.Evaluate("globalThis.recordedConsole?.() ?? []")
	var messages []Message
	if err == nil && json.Unmarshal(text, &messages) == nil { // Ignore a page that can't answer.
		tab.messages = append(tab.messages, messages...)
	}
}

func (tab *webkitTab) Watch() (func() []Request, error) { return tab.instance.proxy.watch(), nil }

func (tab *webkitTab) Screenshot() ([]byte, error) {
	picture, err := webkitCall[string](tab, http.MethodGet, "/screenshot", nil)
	if err != nil {
		return nil, err
	}
	return base64.StdEncoding.DecodeString(picture)
}
