package app

// Errand is something that only the browser can do for the page: one of the types below, an
// errand of package keep, course.Fetch, or search.Work. Update collects errands; its caller takes them with
// Errands after each message.
type Errand = any

type (
	// Copy puts a text on the clipboard. The answer is Copied.
	Copy struct{ Text string }
	// Select selects the text of a field once the field is drawn.
	Select struct{ TestID string }
	// Download saves a file on the user's computer.
	Download struct {
		Name, Type string // Type is the media type
		Bytes      []byte
	}
	// Export converts a saved run to the format that wasm/worker calls Kind, and saves it as a
	// file. If that fails, the answer is Failed.
	Export struct {
		Kind, Name, Type string // Type is the media type
		Saved            []byte // as script.Save returns it
	}
	// DrawCode draws a text as a QR code, with the program wasm/worker. The answer is CodeDrawn.
	DrawCode struct{ Text string }
	// OpenFile lets the user choose a file, or several logs. The answer is Opened or LogsRead.
	OpenFile struct{}
	// OpenPage opens an address in a new tab.
	OpenPage struct{ Address string }
	// Picture saves a part of the page as a picture. The root "handout" is the stage above the
	// logs, with the explanation below them.
	Picture struct {
		Root, Name string
		PNG        bool // otherwise SVG
	}
	// OpenNotes opens the window with the speaker's notes.
	OpenNotes struct{}

	// OpenReading opens a page of the site that was made from a file in docs, such as teaching or lessons.
	OpenReading struct{ Name string }

	// OpenLicences shows the licences of everything in the page.
	OpenLicences struct{}

	// OpenOffline shows whether the browser keeps the page for use without a network, and lets the user change that.
	OpenOffline struct{}
)

// Errands returns the errands since the last call.
func (m *Model) Errands() []Errand {
	list := m.errands
	m.errands = nil
	return list
}

func (m *Model) send(e Errand) { m.errands = append(m.errands, e) }
