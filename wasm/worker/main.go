//go:build js && wasm

package main

import (
	"io"
	"syscall/js"
	"time"

	"glassraft/core/logs"
)

// main does the task that worker/task.js has set: { kind, input }. It adds either content, a Uint8Array, or error, a text.
func main() {
	task := js.Global().Get("glassraftTask")
	content, err := do(task.Get("kind").String(), task.Get("input"))
	if err != nil {
		task.Set("error", err.Error())
		return
	}
	bytes := js.Global().Get("Uint8Array").New(len(content))
	js.CopyBytesToJS(bytes, content)
	task.Set("content", bytes)
}

// do does a task. Its input is a list of files for logs, and a Uint8Array for all others.
func do(kind string, input js.Value) ([]byte, error) {
	switch kind {
	case "logs":
		return explain(sourcesOf(input))
	case "find":
		return findRun(bytesOf(input), tellOften())
	default:
		return write(kind, bytesOf(input))
	}
}

func bytesOf(array js.Value) []byte {
	bytes := make([]byte, array.Length())
	js.CopyBytesToGo(bytes, array)
	return bytes
}

// tellOften returns a function that tells the page a number, but only a few times a second.
func tellOften() func(int) {
	const pause = 250 * time.Millisecond
	last := time.Now()
	return func(number int) {
		if time.Since(last) >= pause {
			last = time.Now()
			js.Global().Call("postMessage", number)
		}
	}
}

// sourcesOf returns files as logs. The page hears how far they are read. A file that the user has opened twice counts once.
func sourcesOf(files js.Value) (sources []logs.Source) {
	type identity struct {
		name          string
		bytes, edited float64
	}
	seen := map[identity]bool{}
	all := &progress{}
	for i := range files.Length() {
		file := files.Index(i)
		id := identity{file.Get("name").String(), file.Get("size").Float(), file.Get("lastModified").Float()}
		if seen[id] {
			continue
		}
		seen[id] = true
		all.bytes += 2 * id.bytes // core/logs reads each log twice
		sources = append(sources, logs.Source{Name: id.name, Open: func() (io.Reader, error) { return &blob{file: file, progress: all}, nil }})
	}
	return sources
}

// progress tells the page which part of all files is read.
type progress struct{ bytes, read float64 }

func (p *progress) add(bytes int) {
	p.read += float64(bytes)
	js.Global().Call("postMessage", min(p.read/p.bytes, 1))
}

// blobBytes is how much of a file is read at once.
const blobBytes = 4 << 20

// blob reads a file in pieces, so that it may be larger than the memory.
type blob struct {
	file     js.Value
	progress *progress
	at       int
	piece    []byte // what was read and not returned yet
}

func (b *blob) Read(to []byte) (int, error) {
	if len(b.piece) == 0 {
		part := b.file.Call("slice", b.at, b.at+blobBytes)
		bytes := js.Global().Get("Uint8Array").New(js.Global().Get("FileReaderSync").New().Call("readAsArrayBuffer", part))
		if bytes.Length() == 0 {
			return 0, io.EOF
		}
		b.piece = make([]byte, bytes.Length())
		js.CopyBytesToGo(b.piece, bytes)
		b.at += len(b.piece)
		b.progress.add(len(b.piece))
	}
	n := copy(to, b.piece)
	b.piece = b.piece[n:]
	return n, nil
}
