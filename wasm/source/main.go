//go:build js && wasm

package main

import (
	"encoding/json"
	"fmt"
	"runtime/debug"
	"syscall/js"

	"glassraft/core/history"
	"glassraft/core/say"
	"glassraft/wasm/internal/catalogue"
	"glassraft/wasm/source/mirror"
)

// main answers the messages of web/src/source-client.js for as long as the worker lives. worker/source.js has started it.
func main() {
	history.LimitMemory() // A browser never gets memory back from the program.
	// Showing an event replays it on copies of the cluster, which produces a lot of garbage.
	debug.SetGCPercent(200)
	say.Use(catalogue.Unpack(js.Global().Get("glassraftCatalogue").String()))
	t := &tab{}
	js.Global().Set("onmessage", js.FuncOf(func(_ js.Value, args []js.Value) any {
		js.Global().Call("postMessage", t.reply(args[0].Get("data")))
		return nil
	}))
	js.Global().Call("postMessage", map[string]any{"patch": "[]"})
	select {}
}

// reply returns the answer to a message. It reports a panic or an error as "fault", upon which the page terminates this
// worker and offers to start another.
func (t *tab) reply(message js.Value) (reply map[string]any) {
	defer func() {
		if cause := recover(); cause != nil {
			js.Global().Get("console").Call("error", fmt.Sprintf("glassraft: %v\n%s", cause, debug.Stack()))
			reply = map[string]any{"fault": fmt.Sprint(cause)}
		}
	}()
	a, err := t.handle(message)
	if err != nil {
		return map[string]any{"fault": err.Error()}
	}
	reply = map[string]any{"patch": string(a.Patch), "event": a.Event, "seek": int(a.Seek), "again": a.Again}
	if a.Open != nil {
		saved := js.Global().Get("Uint8Array").New(len(a.Open))
		js.CopyBytesToJS(saved, a.Open)
		reply["open"] = saved
	}
	return reply
}

// handle processes a message, which is either a mirror.Update as JSON or an array of a command and its argument.
func (t *tab) handle(message js.Value) (answer, error) {
	if message.Type() != js.TypeString {
		return t.do(mirror.Command{Name: message.Index(0).String(), Argument: message.Index(1).String()}), nil
	}
	var u mirror.Update
	if err := json.Unmarshal([]byte(message.String()), &u); err != nil {
		return answer{}, err
	}
	return t.update(u)
}
