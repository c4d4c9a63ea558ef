package fact

import (
	"bytes"

	"glassraft/core/logs/internal/record"
)

// Verdict says whether a record indicates a problem.
type Verdict uint8

const (
	Harmless         Verdict = iota
	NeedsExplanation         // harmless only if the report describes its cause
	Unexplained              // a problem that the report lists as unexplained, unless MatchSign finds its cause
)

var (
	secondaryPatterns   = compileEach(secondaryMessages, secondaryRow)
	routinePatterns     = compileEach(routineMessages, routineRow)
	routineRaftPatterns = compileEach(routineRaftMessages, routineRow)
)

func ownRow(r row) row { return r }

func secondaryRow(m secondaryMessage) row { return row{kind: m.kind, text: m.message} }

func routineRow(text string) row { return row{kind: Routine, text: text} }

func compileEach[E any](all []E, rowOf func(E) row) (patterns []pattern) {
	for _, e := range all {
		if r := rowOf(e); r.text != "" {
			patterns = append(patterns, compile(r))
		}
	}
	return patterns
}

// Classify returns the verdict on a record. f must be the result of Match for that record. If Match found
// no fact and the record is one of secondaryMessages or the routine messages, Classify fills in f.
func Classify(r *record.Record, f *Fact) Verdict {
	if f.Kind == FatalError {
		return Unexplained
	}
	if r.BelowWarning() && !isTroubleAtInfoLevel(r) || r.Level == 0 && !r.JSON && len(r.Message) == 0 {
		return Harmless
	}
	errorText := r.ErrorText()
	if f.Kind == None {
		f.matchSecondary(r, errorText)
	}
	if !r.JSON && (f.Fault != FaultNone || bytes.Contains(r.Message, []byte(`with result "error:`))) {
		errorText = r.Message
	}
	verdict := f.verdict(r.Level, errorText)
	if r.Stray && verdict == NeedsExplanation {
		return Unexplained // Stray lines are not analysed, so nothing can explain them.
	}
	return verdict
}

// isTroubleAtInfoLevel reports whether a line indicates a problem although its level is info. raft logs
// dropped requests at that level, and etcd's text formats use it for rejected connections.
func isTroubleAtInfoLevel(r *record.Record) bool {
	return record.ContainsAny(r.Message, "; dropping ") || !r.JSON && record.ContainsAny(r.Message, `(error "`, "x509: ", "tls: ")
}

func (f *Fact) verdict(level byte, errorText []byte) Verdict {
	onlyIf := func(holds bool, v Verdict) Verdict {
		if holds {
			return v
		}
		return Unexplained
	}
	switch f.Kind {
	case None:
		return Unexplained
	case Routine:
		return Harmless
	case Connected, Launched: // Some releases log these routine messages as warnings.
		return onlyIf(len(errorText) == 0 && (level == 0 || level == 'W'), Harmless)
	case Disconnected, PeerInactive, Unreachable, PeerSymptom:
		return onlyIf(len(errorText) == 0 || isDisconnect(errorText), NeedsExplanation)
	case StopSymptom:
		return onlyIf(len(errorText) == 0 || isDisconnect(errorText) || record.ContainsAny(errorText, "leader transfer took too long", "unhealthy cluster", "raft: stopped"), NeedsExplanation)
	case FailedRequest, FailedRead, FailedWrite, SlowFailedRead:
		return onlyIf(len(errorText) == 0 || record.ContainsAny(errorText, "context canceled", "deadline exceeded", "request timed out", "leader changed"), NeedsExplanation)
	case SlowRequest, SlowResponse, SlowDisk, LateHeartbeat, LeaderlessSymptom, LostQuorum, ClockDiffers, Alarm:
		return onlyIf(len(errorText) == 0, NeedsExplanation)
	}
	return onlyIf(len(errorText) == 0 && level == 0, Harmless)
}

// isDisconnect reports whether an error only says that one end of a connection has gone away. DNS and TLS
// errors don't count, because they point to a separate problem.
func isDisconnect(errorText []byte) bool {
	fault := classifyFault(errorText)
	return fault != FaultSetup && fault != FaultOther
}

// matchSecondary fills in f if the record is a secondary message.
func (f *Fact) matchSecondary(r *record.Record, errorText []byte) {
	base := *f
	if r.Level == 0 && len(errorText) == 0 {
		if matchAny(routinePatterns, r.Message, f, base) {
			return
		}
		if mayBeRaft(r.Message) && matchAny(routineRaftPatterns, r.Message, f, base) {
			return
		}
	}
	for i := range secondaryMessages {
		if !secondaryPatterns[i].matchesPrefix(r.Message) {
			continue
		}
		a := &secondaryMessages[i]
		fits := a.kind != Routine || (a.errorText == "") == (len(errorText) == 0) && record.ContainsAny(errorText, a.errorText)
		if fits && matchAny(secondaryPatterns[i:i+1], r.Message, f, base) {
			f.readCommonFields(r.Fields)
			if a.kind == PeerSymptom && len(errorText) > 0 {
				f.Fault = classifyFault(errorText)
			}
			return
		}
	}
}

// readCommonFields reads the fields that mean the same in all records: the writer, the peer, their clusters and the duration.
func (f *Fact) readCommonFields(fields record.Fields) {
	for name, value := range fields.All {
		switch s := fieldSlots[string(name)]; s {
		case slotSelf, slotPeer, slotTook, slotClusterID, slotPeerClusterID:
			f.setSlot(s, value)
		}
	}
}
