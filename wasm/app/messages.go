package app

import (
	"glassraft/core"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/autosave"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/course"
	"glassraft/wasm/app/navigation"
	"glassraft/wasm/app/search"
	"glassraft/wasm/app/stage"
)

// Msg is something that happened on the page. The types in this file are all there are.
type Msg interface{ kind() msgKind }

// msgKind says which side effects a message has, besides its own.
type msgKind uint8

const (
	userAction    msgKind = iota // ends the offer of the introduction, and clears the last error if it succeeds
	userInput                    // ends the offer of the introduction, but leaves the last error for the user to read
	browserAction                // clears the last error if it succeeds
	browserInput                 // has neither effect
	background                   // does not even count as an update of the page's texts
)

// What the user does.
type (
	// Act does an action.
	Act action.Invocation
	// Key is a key pressed outside text fields: KeyboardEvent.key, with the prefix "Shift+" or "Ctrl+". The command key
	// counts as Ctrl.
	Key struct{ Key string }
	// Submit submits the open dialog.
	Submit struct{}
	// Input is the new text of a field.
	Input struct{ Field, Text string }
	// EditorInput is the new text of the editor.
	EditorInput struct {
		Text  string
		Caret int // Like browsers, it counts UTF-16 code units.
	}
	// FileOpened is the content of a file that was chosen, dropped or pasted.
	FileOpened struct {
		Name    string
		Content []byte
	}
	// OpenLink is a new fragment in the page's address.
	OpenLink struct{ Fragment string }
	// Scrub goes to an event of the branch, counted from 1.
	Scrub struct{ Index int }
	// ScrubAt goes to a point on the timeline, given as a part of its width.
	ScrubAt struct{ Part float64 }
	// ZoomTimeline zooms the timeline by a factor, around a point given as a part of its width.
	ZoomTimeline struct{ Part, Factor float64 }
	// PanTimeline scrolls the timeline by a part of its width.
	PanTimeline struct{ By float64 }
	// ScrollLogTable scrolls the nodes' logs by some columns.
	ScrollLogTable struct{ By int }
)

// What the user does on the stage. Places are relative to the visible part of it.
type (
	// MoveNode moves a node to another place.
	MoveNode struct {
		Node core.NodeID
		To   stage.Point
	}
	// DrawLine draws a line across the stage. When it is done, it separates the nodes on its two sides from each other.
	DrawLine struct {
		From, To stage.Point
		Done     bool
	}
	// ZoomAt zooms by a factor and keeps a place where it is.
	ZoomAt struct {
		At     stage.Point
		Factor float64
	}
	// PanStage moves the visible part of the stage.
	PanStage struct{ By stage.Point }
)

// What the browser reports by itself.
type (
	// Start is the first message of a page in a browser.
	Start struct {
		Window browser.Window
		Visit  navigation.Visit
	}
	// RestoreDraft brings back the text that was in the editor when the user left the page.
	RestoreDraft struct {
		Draft      browser.SaveDraft
		Background bool // the page was opened for something else, so the editor stays behind that
	}
	// Animate lets real time pass. Late may be nil. Otherwise it reports whether the events have used up their share of
	// the time for one picture; the rest of them wait for the next.
	Animate struct {
		ElapsedMs float64
		Late      func() bool
	}
	// Resize is the new size of a region of the page.
	Resize struct {
		Root string
		Size stage.Size
	}
	// SaveNow asks to save the run if it has changed: it is time, or the page is being hidden.
	SaveNow struct{}
	// DrawFailed reports that a panic prevented the drawing of a part of the page.
	DrawFailed struct {
		Dialog bool // the part was the open dialog, which closes because the user cannot see it
	}
)

// The browser's answers to the requests of package browser.
type (
	// Failed is the error of a request that has no answer of its own.
	Failed struct{ Text string }
	// Copied reports whether a text was copied to the clipboard.
	Copied struct {
		Text string
		Done bool
	}
	// QRCodeDrawn is a text as a QR code, or the error that prevented it. Code is the viewBox of an SVG, a |, and its path.
	QRCodeDrawn struct{ Text, Code, Error string }
	// FileFetched is a file of the site.
	FileFetched course.File
	// RunStored is the result of writing a run.
	RunStored struct {
		ID      string
		Problem autosave.Problem
	}
	// RunsListed holds all saved runs.
	RunsListed struct{ Entries []autosave.Entry }
	// RunFetched is a saved run.
	RunFetched struct {
		Entry  autosave.Entry
		Locked bool // this tab holds its lock; otherwise the run is open in another tab
	}
	// SearchProgress is the progress of a search's worker.
	SearchProgress search.Progress
	// SearchResult is the result of a search's worker.
	SearchResult search.Result
	// ReadingLogs reports how much of the logs the worker has read. Part is from 0 to 1.
	ReadingLogs struct {
		Files int
		Part  float64
	}
	// LogsRead is what the worker has found in logs, or the error that prevented it.
	LogsRead struct {
		Answer []byte
		Error  string
	}
)

func (Act) kind() msgKind          { return userAction }
func (Key) kind() msgKind          { return userAction }
func (Submit) kind() msgKind       { return userAction }
func (EditorInput) kind() msgKind  { return userAction }
func (FileOpened) kind() msgKind   { return userAction }
func (OpenLink) kind() msgKind     { return userAction }
func (Scrub) kind() msgKind        { return userAction }
func (ScrubAt) kind() msgKind      { return userAction }
func (ZoomTimeline) kind() msgKind { return userAction }
func (PanTimeline) kind() msgKind  { return userAction }
func (RunFetched) kind() msgKind   { return userAction }

func (Input) kind() msgKind          { return userInput }
func (ScrollLogTable) kind() msgKind { return userInput }
func (MoveNode) kind() msgKind       { return userInput }
func (ZoomAt) kind() msgKind         { return userInput }
func (PanStage) kind() msgKind       { return userInput }
func (QRCodeDrawn) kind() msgKind    { return userInput }

func (Start) kind() msgKind        { return browserAction }
func (Failed) kind() msgKind       { return browserAction }
func (FileFetched) kind() msgKind  { return browserAction }
func (SearchResult) kind() msgKind { return browserAction }
func (LogsRead) kind() msgKind     { return browserAction }

func (RestoreDraft) kind() msgKind   { return browserInput }
func (Resize) kind() msgKind         { return browserInput }
func (DrawFailed) kind() msgKind     { return browserInput }
func (Copied) kind() msgKind         { return browserInput }
func (SearchProgress) kind() msgKind { return browserInput }
func (ReadingLogs) kind() msgKind    { return browserInput }

func (Animate) kind() msgKind    { return background }
func (SaveNow) kind() msgKind    { return background }
func (RunStored) kind() msgKind  { return background }
func (RunsListed) kind() msgKind { return background }

func (l DrawLine) kind() msgKind {
	if l.Done {
		return userAction
	}
	return userInput
}
