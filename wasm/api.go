//go:build js && wasm

package main

import (
	"fmt"
	"syscall/js"

	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/app/lesson"
)

// offer adds the calls of the API to globalThis.glassraft, which boot.js has
// created. A call that cannot do what it was asked changes nothing, and throws
// an Error with the engine's message.
func (p *page) offer() {
	api := js.Global().Get("glassraft")
	api.Set("version", version)
	m := p.model
	p.method(api, "load", func(a args) (any, error) { return nil, a.withText(m.Session.Load) })
	p.method(api, "do", func(a args) (any, error) {
		var output string
		err := a.withText(func(text string) (err error) { output, err = m.Command(text); return err })
		return output, err
	})
	p.method(api, "step", func(a args) (any, error) { return nil, a.withCount(1, m.Forward) })
	p.method(api, "back", func(a args) (any, error) { return nil, a.withCount(1, m.Back) })
	p.method(api, "seek", func(a args) (any, error) { return nil, a.withCount(-1, m.Seek) })
	p.method(api, "lesson", func(args) (any, error) { return lessonValue(m.Lessons.Position()), nil })
	p.method(api, "lessonNext", func(args) (any, error) { return nil, m.LessonNext() })
	p.method(api, "lessonBack", func(args) (any, error) { return nil, m.LessonBack() })
	p.method(api, "play", func(args) (any, error) { m.Session.Play(); return nil, nil })
	p.method(api, "pause", func(args) (any, error) { m.Session.Pause(); return nil, nil })
	p.method(api, "frame", func(args) (any, error) {
		text, err := m.FrameJSON()
		if err != nil {
			return nil, err
		}
		return js.Global().Get("JSON").Call("parse", string(text)), nil
	})
	p.method(api, "check", func(a args) (any, error) {
		var result any
		err := a.withText(func(text string) error {
			checked, err := app.Check(text)
			if err == nil {
				result = js.Global().Get("JSON").Call("parse", string(checked))
			}
			return err
		})
		return result, err
	})
	p.method(api, "trace", func(args) (any, error) { return m.Trace(), nil })
	p.method(api, "traceHash", func(args) (any, error) { return m.TraceHash(), nil })
	p.method(api, "script", func(args) (any, error) { return m.Session.Script(), nil })
	p.method(api, "on", func(a args) (any, error) { return nil, p.watch(a) })
}

// method adds a call to the API. Go cannot throw exceptions, so
// throwing in host.js wraps each method and throws the error that it
// returns.
func (p *page) method(api js.Value, name string, call func(args) (any, error)) {
	f := js.FuncOf(func(_ js.Value, a []js.Value) any {
		var result any
		err := p.model.Atomically(func() (err error) {
			if err := p.model.Navigation.SkipIntro(); err != nil {
				return err
			}
			result, err = call(args(a))
			return err
		})
		if err != nil {
			p.reportFault(err)
			p.ask() // step keeps what it did before the error
			return map[string]any{"error": fmt.Sprintf("%s: %v", name, err)}
		}
		p.guard(func() {
			p.errands()
			p.draw()
		})
		if p.model.Moving() {
			p.ask()
		}
		return map[string]any{"result": result}
	})
	api.Set(name, host.Call("throwing", f))
}

// args are the arguments of a call.
type args []js.Value

func (a args) withText(do func(string) error) error {
	if len(a) != 1 || a[0].Type() != js.TypeString {
		return fmt.Errorf("takes one text")
	}
	return do(a[0].String())
}

// withCount calls do with a whole number. If the number is left out, do gets
// otherwise; if that is negative, the number is required.
func (a args) withCount(otherwise int, do func(int) error) error {
	switch {
	case len(a) == 0 && otherwise >= 0:
		return do(otherwise)
	case len(a) != 1 || a[0].Type() != js.TypeNumber || a[0].Float() != float64(int(a[0].Float())):
		return fmt.Errorf("takes one whole number")
	}
	return do(int(a[0].Float()))
}

// lessonValue returns a place in a lesson for JavaScript, or null if there is no lesson.
func lessonValue(at lesson.Position) any {
	if at == (lesson.Position{}) {
		return nil
	}
	return map[string]any{"name": at.Name, "title": at.Title, "step": at.Step, "steps": at.Steps, "ended": at.Ended}
}

// watchers are the callbacks of the API's on, and what they were told last.
type watchers struct {
	change, lesson []js.Value
	frame          *view.Frame
	place          lesson.Position
}

// watch adds a callback. on("change", f) calls f with the number of the current
// event whenever the position in the run changes, and on("lesson", f) with what
// lesson() returns whenever that changes.
func (p *page) watch(a args) error {
	if len(a) != 2 || a[0].Type() != js.TypeString || a[1].Type() != js.TypeFunction {
		return fmt.Errorf("takes a name and a function")
	}
	switch name := a[0].String(); name {
	case "change":
		p.watchers.change = append(p.watchers.change, a[1])
	case "lesson":
		p.watchers.lesson = append(p.watchers.lesson, a[1])
	default:
		return fmt.Errorf("unknown name %q (legal: change, lesson)", name)
	}
	return nil
}

// tell calls the watchers of what has changed.
func (p *page) tell() {
	w := &p.watchers
	if p.model.Session.Frame != w.frame {
		w.frame = p.model.Session.Frame
		invoke(w.change, w.frame.Event)
	}
	if place := p.model.Lessons.Position(); place != w.place {
		w.place = place
		invoke(w.lesson, lessonValue(place))
	}
}

// invoke calls callbacks. It logs an exception that a callback throws, and stops
// it there: the fault is not the page's.
func invoke(callbacks []js.Value, argument any) {
	for _, callback := range callbacks {
		func() {
			defer func() {
				if thrown, ok := recover().(js.Error); ok {
					js.Global().Get("console").Call("error", "glassraft: a callback of on() threw:", thrown.Value)
				}
			}()
			callback.Invoke(argument)
		}()
	}
}
