package app

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"glassraft/core/view"
	"glassraft/wasm/app/incident"
	"glassraft/wasm/app/keep"
	"glassraft/wasm/app/player"
	"glassraft/wasm/app/timeline"
	"glassraft/wasm/english"
)

// The logs of a real cluster lie over the run. It stays as it is, and comes back when the user closes the
// logs. Whatever opens another run closes them, too.
//
// wasm/files.go receives the files, has wasm/worker read them, and sends the messages below.

type (
	// ReadingLogs reports that the browser reads logs. Part is from 0 to 1.
	ReadingLogs struct {
		Files int
		Part  float64
	}
	// LogsRead is what the program wasm/worker has found in logs, or the error that prevented it.
	LogsRead struct {
		Answer []byte
		Error  string
	}
)

// covered is what the open logs cover on the page.
type covered struct {
	run           keep.Run // see keepable
	before, frame *view.Frame
	player        player.Model
	timeline      timeline.Model
	selection     Selection
	tab           string
}

// errRecorded refuses what needs a simulated cluster.
var errRecorded = errors.New("these are the logs of a real cluster, and nothing can be changed in them: press “Try it in a simulation” in the report, or close the logs")

// ofRun are the actions that change no cluster, but are about the simulated one.
var ofRun = map[string]bool{
	"find": true, "way": true, "share": true, "script-new": true, "lesson-new": true, "script-take": true,
	"save-script": true, "save-trace": true, "save-shiviz": true, "save-tla": true, "save-history": true,
}

func (m *Model) readingLogs(msg ReadingLogs) {
	if msg.Part == 0 {
		m.Dialog = nil // it may be the one that explains how to open logs
	}
	m.Notice = fmt.Sprintf("Reading %s: %.0f %%. Nothing leaves this browser.", english.Count(msg.Files, "file"), msg.Part*100)
}

// logsRead shows logs that the browser has read.
func (m *Model) logsRead(msg LogsRead) error {
	m.Notice = ""
	if msg.Error != "" {
		return note(errors.New(msg.Error))
	}
	logs, err := incident.New(msg.Answer)
	if err != nil {
		return note(err)
	}
	m.leaveDoors()
	if err := m.EndMinute(); err != nil {
		return err
	}
	m.cover()
	logs.ChooseNew(&m.Incident)
	m.Incident = logs
	m.showCluster()
	if logs.Clusters() > 1 {
		m.Notice = fmt.Sprintf("This is the report of %s. To read another one, press its time above the report.", logs.Label(logs.Cluster()))
	}
	return nil
}

// cover remembers what the logs are about to cover.
func (m *Model) cover() {
	if m.Incident.Open {
		return
	}
	m.play(false)
	m.endSearch()
	m.dropFilm()
	m.covered = covered{m.keepable(), m.Before, m.Frame, m.Player, m.Timeline, m.Selection, m.Tab}
	m.Player = player.Model{}
}

// showCluster shows a cluster of the logs, from its first trouble on.
func (m *Model) showCluster() {
	track, nodes := m.Incident.Track()
	m.Number++
	m.Timeline = timeline.Model{ByEvent: true, Chosen: true}.Of(track, nodes)
	m.Timeline.Span = min(float64(m.Total()+1), m.Timeline.SpanOf()) // A short log fills the width.
	m.Selection, m.Dialog, m.Menu, m.Tab = Selection{}, nil, "", TabReport
	m.showMoment(m.Incident.First())
}

// showMoment shows what the logs know after an event; 0 is before the first.
func (m *Model) showMoment(event int) {
	m.Before, m.Frame = m.Incident.Frame(max(event-1, 0)), m.Incident.Frame(event)
	m.refresh()
}

// stepMoments takes steps through the logs. Logs have no messages and no Readys, so only milestones
// differ from single events.
func (m *Model) stepMoments(size StepSize, by int) {
	m.showMoment(m.Incident.Step(m.Frame.Event, by, size.ID == stepHappening.ID))
}

// uncover closes the logs. They can be opened again. The caller updates the rest of the page.
func (m *Model) uncover() {
	if !m.Incident.Open {
		return
	}
	c := &m.covered
	m.Before, m.Frame, m.Player, m.Timeline, m.Selection, m.Tab = c.before, c.frame, c.player, c.timeline, c.selection, c.tab
	m.Incident.Open, m.covered = false, covered{}
	m.Number++
}

func (m *Model) closeLogs(string) error {
	m.play(false)
	m.uncover()
	m.refresh()
	return nil
}

// reopenLogs shows the logs that were closed last.
func (m *Model) reopenLogs(string) error {
	m.cover()
	m.Incident.Open, m.Banner = true, Banner{}
	m.showCluster()
	return nil
}

// passageAt returns the number of a passage of the report, from 1.
func (m *Model) passageAt(text string) (int, error) {
	n, err := strconv.Atoi(text)
	if err != nil || !m.Incident.Open || n < 1 || n > len(m.Incident.Report()) {
		return 0, errGone
	}
	return n, nil
}

// showPassage shows the lines behind a sentence of the report, and goes to the event that it is about. A
// second click hides the lines.
func (m *Model) showPassage(text string) error {
	n, err := m.passageAt(text)
	switch {
	case err != nil:
		return err
	case m.Incident.Passage == n:
		m.Incident.Passage = 0
		return nil
	}
	m.Incident.Passage = n
	if event := m.Incident.EventOf(n); event > 0 {
		return m.seekIndex(event)
	}
	return nil
}

// playElection opens the script that brings about an election of the logs again.
func (m *Model) playElection(text string) error {
	n, err := m.passageAt(text)
	if err != nil {
		return err
	}
	p := m.Incident.Report()[n-1]
	if p.Script == "" {
		return errGone
	}
	if err := m.openScript("An election from your logs", p.Script); err != nil {
		return err
	}
	m.Banner = Banner{
		Text:    "This is a simulation: the real library repeats the election of your logs, with S1, S2 and so on in place of your members. At its end, the script says what would have helped.",
		Buttons: []Button{{"Back to the report", Act{ID: "logs-again"}}},
	}
	return nil
}

// readMore opens the page or the lesson that a passage names, in a new tab, so that the report stays open.
func (m *Model) readMore(text string) error {
	n, err := m.passageAt(text)
	if err != nil {
		return err
	}
	switch p := m.Incident.Report()[n-1]; {
	case strings.HasPrefix(p.Link, "https://etcd.io/"):
		m.send(OpenPage{p.Link})
	case p.Lesson != "":
		m.send(OpenPage{m.Keep.Page + "#" + p.Lesson})
	default:
		return errGone
	}
	return nil
}

func (m *Model) reportCopied(done bool) {
	m.Notice = "The report is on the clipboard."
	if !done {
		m.Notice = "The browser did not allow this page to copy the report. Select its text and copy it yourself."
	}
}
