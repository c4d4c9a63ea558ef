package main

import (
	"encoding/json"
	"io"

	"glassraft/core/logs"
	"glassraft/core/logs/recording"
)

// jsonReportsVersion is the version of the format that logs -json writes. docs/formats.md describes the format, and says which
// changes need a new version.
const jsonReportsVersion = 1

// jsonReports is the output of logs -json. It has types of its own, so that no change in package logs alters the format.
type jsonReports struct {
	Version  int          `json:"version"`
	Clusters []jsonReport `json:"clusters"`
}

type jsonReport struct {
	Date             string         `json:"date"`
	Causes           []string       `json:"causes"`
	Verdict          string         `json:"verdict"`
	Summary          []jsonSentence `json:"summary"`
	Seen             []jsonSentence `json:"seen"`
	Advice           []jsonAdvice   `json:"advice"`
	Incidents        []jsonIncident `json:"incidents"`
	OmittedIncidents int            `json:"omittedIncidents"`
	Unexplained      []jsonSentence `json:"unexplained"`
	Leaders          []jsonSentence `json:"leaders"`
	Harmless         []jsonSentence `json:"harmless"`
	Unknown          []jsonSentence `json:"unknown"`
	Members          []jsonMember   `json:"members"`
	Replaced         bool           `json:"replaced"`
}

type jsonSentence struct {
	Text   string     `json:"text"`
	Guess  bool       `json:"guess"`
	Status string     `json:"status"`
	Lines  []jsonLine `json:"lines"`
}

type jsonLine struct {
	File string `json:"file"`
	Line int    `json:"line"`
}

type jsonAdvice struct {
	Text        string `json:"text"`
	Link        string `json:"link"`
	Destructive bool   `json:"destructive"`
}

type jsonIncident struct {
	When      string         `json:"when"`
	Title     string         `json:"title"`
	Sentences []jsonSentence `json:"sentences"`
}

type jsonMember struct {
	Name   string `json:"name"`
	ID     string `json:"id"`
	HasLog bool   `json:"hasLog"`
}

var jsonStatuses = map[recording.Status]string{recording.Working: "working", recording.Risk: "risk"}

func writeJSONReports(w io.Writer, reports []*logs.Report) error {
	encoder := json.NewEncoder(w)
	encoder.SetIndent("", "  ")
	encoder.SetEscapeHTML(false)
	return encoder.Encode(jsonReports{Version: jsonReportsVersion, Clusters: jsonList(reports, newJSONReport)})
}

func newJSONReport(r *logs.Report) jsonReport {
	out := jsonReport{
		Date:    r.Date,
		Causes:  append([]string{}, r.Causes...),
		Summary: jsonList(r.Summary, newJSONSentence),
		Seen:    jsonList(r.Seen, newJSONSentence),
		Advice: jsonList(r.Next, func(a logs.Advice) jsonAdvice {
			return jsonAdvice{Text: a.Text, Link: a.Link, Destructive: a.Destructive}
		}),
		Incidents: jsonList(r.Incidents, func(i logs.Incident) jsonIncident {
			return jsonIncident{When: i.When, Title: i.Title, Sentences: jsonList(i.Claims, newJSONSentence)}
		}),
		OmittedIncidents: r.Omitted,
		Unexplained:      jsonList(r.Unexplained, newJSONSentence),
		Leaders:          jsonList(r.Leaders, newJSONSentence),
		Harmless:         jsonList(r.Harmless, newJSONSentence),
		Unknown:          jsonList(r.Unknown, newJSONSentence),
		Members:          jsonList(r.Roster, newJSONMember),
		Replaced:         r.Replaced,
	}
	if len(r.Summary) > 0 {
		out.Verdict = r.Summary[0].Text
	}
	return out
}

func newJSONMember(m logs.Member) jsonMember {
	return jsonMember{Name: m.Name, ID: m.ID, HasLog: m.HasLog}
}

func newJSONSentence(c logs.Claim) jsonSentence {
	lines := jsonList(c.Lines, func(l logs.Line) jsonLine { return jsonLine{File: l.File, Line: l.Number} })
	return jsonSentence{Text: c.Text, Guess: c.Guess, Status: jsonStatuses[c.Status], Lines: lines}
}

// jsonList converts each item of a list. The result is never nil, which JSON would show as null.
func jsonList[From, To any](items []From, convert func(From) To) []To {
	list := make([]To, len(items))
	for i, item := range items {
		list[i] = convert(item)
	}
	return list
}
