//go:build js && wasm

package main

import (
	"io"
	"runtime/debug"
	"syscall/js"
	"time"

	"glassraft/core/history"
	"glassraft/core/logs"
	"glassraft/core/say"
	"glassraft/wasm/grade"
	"glassraft/wasm/internal/catalogue"
	"glassraft/wasm/mode/lesson/lint"
)

// main runs the task that worker/task.js has stored in globalThis.glassraftTask as { kind, input }. It responds by
// setting one of two properties on that object: content (a Uint8Array) or error (a string in the user's language).
func main() {
	history.LimitMemory() // A browser never gets memory back from the program.
	texts := catalogue.Unpack(js.Global().Get("glassraftCatalogue").String())
	say.Use(texts)
	task := js.Global().Get("glassraftTask")
	content, err := runTask(task.Get("kind").String(), task.Get("input"), texts)
	if err != nil {
		task.Set("error", say.Shown(err.Error()))
		return
	}
	bytes := js.Global().Get("Uint8Array").New(len(content))
	js.CopyBytesToJS(bytes, content)
	task.Set("content", bytes)
}

// runTask runs a task of the given kind. input is a list of files for "logs" and "archives", an object with several
// such lists for "grade", and a Uint8Array for all other kinds.
func runTask(kind string, input js.Value, texts say.Catalogue) ([]byte, error) {
	switch kind {
	case "logs":
		return explainLogs(logSources(input))
	case "archives":
		return kindsOfArchives(input)
	case "grade":
		files := func(kind string) []grade.File { return filesToGrade(input.Get(kind)) }
		in := grade.Input{Challenges: files("challenges"), Results: files("results"), Class: files("class")}
		return gradeFiles(in, files("settings"), files("earlier"), texts, throttledProgress[float64]())
	case "find":
		return runSearchTask(bytesFromJS(input), throttledProgress[int]())
	case "losing-move":
		debug.SetGCPercent(400) // The search allocates a lot, but its live heap is small.
		return findLosingMove(string(bytesFromJS(input)))
	case "lint":
		return lint.JSON(string(bytesFromJS(input)))
	case "qr":
		return encodeQRCode(string(bytesFromJS(input)))
	default:
		return exportRun(kind, bytesFromJS(input))
	}
}

func bytesFromJS(array js.Value) []byte {
	bytes := make([]byte, array.Length())
	js.CopyBytesToGo(bytes, array)
	return bytes
}

// throttledProgress returns a function that posts a number to the page, at most four times a second.
func throttledProgress[N int | float64]() func(N) {
	const pause = 250 * time.Millisecond
	last := time.Now()
	return func(number N) {
		if time.Since(last) >= pause {
			last = time.Now()
			js.Global().Call("postMessage", number)
		}
	}
}

// kindsOfArchives returns the filekind.Kind of each zip archive, as one byte.
func kindsOfArchives(files js.Value) (kinds []byte, err error) {
	defer catchReadError(&err)
	for i := range files.Length() {
		file := files.Index(i)
		kinds = append(kinds, byte(kindOfZip(blob{file}, int64(file.Get("size").Float()))))
	}
	return kinds, nil
}

// blob implements io.ReaderAt for a JavaScript File.
type blob struct{ file js.Value }

func (b blob) ReadAt(to []byte, offset int64) (int, error) {
	n := js.CopyBytesToGo(to, readBlob(b.file.Call("slice", offset, offset+int64(len(to)))))
	if n < len(to) {
		return n, io.EOF
	}
	return n, nil
}

// readBlob returns the content of a File, or of a part of one, as a Uint8Array.
func readBlob(blob js.Value) js.Value {
	return js.Global().Get("Uint8Array").New(js.Global().Get("FileReaderSync").New().Call("readAsArrayBuffer", blob))
}

// catchReadError turns a JavaScript exception thrown by readBlob into an error. It must be deferred.
func catchReadError(err *error) {
	switch thrown := recover().(type) {
	case nil:
	case js.Error:
		*err = say.Error("it has been moved or changed, or the browser may not read it")
	default:
		panic(thrown)
	}
}

func filesToGrade(files js.Value) []grade.File {
	list := make([]grade.File, files.Length())
	for i := range list {
		file := files.Index(i)
		read := func() (content []byte, err error) {
			defer catchReadError(&err)
			return bytesFromJS(readBlob(file)), nil
		}
		list[i] = grade.File{Name: file.Get("name").String(), Size: int64(file.Get("size").Float()), Read: read}
	}
	return list
}

// logSources returns files as sources that report their progress to the page. A file that the user has opened twice
// counts once.
func logSources(files js.Value) (sources []logs.Source) {
	type identity struct {
		name          string
		bytes, edited float64
	}
	seen := map[identity]bool{}
	all := &readProgress{}
	for i := range files.Length() {
		file := files.Index(i)
		id := identity{file.Get("name").String(), file.Get("size").Float(), file.Get("lastModified").Float()}
		if seen[id] {
			continue
		}
		seen[id] = true
		all.total += 2 * id.bytes // core/logs reads each log twice
		open := func() (io.Reader, error) { return &fileReader{file: file, progress: all}, nil }
		sources = append(sources, logs.Source{Name: id.name, Open: open})
	}
	return sources
}

// readProgress posts to the page which fraction of all bytes has been read.
type readProgress struct{ total, read float64 }

func (p *readProgress) add(bytes int) {
	p.read += float64(bytes)
	js.Global().Call("postMessage", min(p.read/p.total, 1))
}

// chunkBytes is how much of a file is read at once.
const chunkBytes = 4 << 20

// fileReader reads a JavaScript File in chunks, so that the file may be larger than the memory.
type fileReader struct {
	file     js.Value
	progress *readProgress
	offset   int
	unread   []byte // the rest of the last chunk
}

func (b *fileReader) Read(to []byte) (int, error) {
	if len(b.unread) == 0 {
		bytes := readBlob(b.file.Call("slice", b.offset, b.offset+chunkBytes))
		if bytes.Length() == 0 {
			return 0, io.EOF
		}
		b.unread = make([]byte, bytes.Length())
		js.CopyBytesToGo(b.unread, bytes)
		b.offset += len(b.unread)
		b.progress.add(len(b.unread))
	}
	n := copy(to, b.unread)
	b.unread = b.unread[n:]
	return n, nil
}
