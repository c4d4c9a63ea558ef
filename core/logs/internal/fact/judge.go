package fact

import (
	"bytes"

	"glassraft/core/logs/internal/record"
)

// Verdict says whether a record is a sign of trouble.
type Verdict uint8

const (
	Harmless    Verdict = iota
	Depends             // harmless only if the report describes its cause
	Unexplained         // whatever else happened
)

var (
	asidePatterns       = compileEach(asides, func(a aside) row { return row{kind: a.kind, text: a.message} })
	routinePatterns     = compileEach(routine, routineRow)
	routineRaftPatterns = compileEach(routineRaft, routineRow)
)

func routineRow(text string) row { return row{kind: Routine, text: text} }

func compileEach[E any](all []E, rowOf func(E) row) (patterns []pattern) {
	for _, e := range all {
		patterns = append(patterns, compile(rowOf(e)))
	}
	return patterns
}

// Judge judges a record, whose fact Match has put into f. If there was none and the verdict is Depends,
// f becomes an aside.
func Judge(r *record.Record, f *Fact) Verdict {
	if f.Kind == Died {
		return Unexplained
	}
	if r.Quiet() && !troubleAsInfo(r) || r.Level == 0 && !r.JSON && len(r.Message) == 0 {
		return Harmless
	}
	cause := r.Cause()
	if f.Kind == None {
		f.matchAside(r, cause)
	}
	if !r.JSON && (f.Fault != FaultNone || bytes.Contains(r.Message, []byte(`with result "error:`))) {
		cause = r.Message
	}
	verdict := f.verdict(r.Level, cause)
	if r.Stray && verdict == Depends {
		return Unexplained // No report hears of it.
	}
	return verdict
}

// troubleAsInfo reports whether a line of the level info is about trouble. raft logs the requests that it drops at that level,
// and so does etcd with rejected connections in its text formats.
func troubleAsInfo(r *record.Record) bool {
	return containsAny(r.Message, "; dropping ") || !r.JSON && containsAny(r.Message, `(error "`, "x509: ", "tls: ")
}

func (f *Fact) verdict(level byte, cause []byte) Verdict {
	provided := func(holds bool, v Verdict) Verdict {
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
	case Connected, Launched: // Some releases write these as warnings.
		return provided(len(cause) == 0 && (level == 0 || level == 'W'), Harmless)
	case BrokeOff, PeerInactive, Unreachable, AboutPeer, Stopping:
		return provided(len(cause) == 0 || saysGone(cause), Depends)
	case FailedRequest, FailedRead, FailedWrite, BrokenRead:
		return provided(len(cause) == 0 || containsAny(cause, "context canceled", "deadline exceeded", "request timed out", "leader changed"), Depends)
	case SlowRequest, SlowAnswer, SlowDisk, LateHeartbeat, Leaderless, LostQuorum, ClockDiffers, Alarm:
		return provided(len(cause) == 0, Depends)
	}
	return provided(len(cause) == 0 && level == 0, Harmless)
}

// saysGone reports whether an error only says that one end of a connection has gone. A name that does not
// resolve or a bad certificate is a cause of its own.
func saysGone(cause []byte) bool {
	return !containsAny(cause, "lookup ", "x509", "tls:", "TLS") && (faultOf(cause) != FaultOther ||
		containsAny(cause, "context canceled", "use of closed network connection", "failed to find local node", "Server closed", "server closed"))
}

// matchAside fills in f if a record is an aside.
func (f *Fact) matchAside(r *record.Record, cause []byte) {
	base := *f
	if r.Level == 0 && len(cause) == 0 && (try(routinePatterns, r.Message, f, base) || isRaft(r.Message) && try(routineRaftPatterns, r.Message, f, base)) {
		return
	}
	for i := range asides {
		if !asidePatterns[i].begins(r.Message) {
			continue
		}
		a := &asides[i]
		fits := a.kind != Routine || (a.cause == "") == (len(cause) == 0) && containsAny(cause, a.cause)
		if fits && try(asidePatterns[i:i+1], r.Message, f, base) {
			for name, value := range r.Fields.All {
				if s := fields[string(name)]; s == slotMe || s == slotPeer || s == slotTook {
					f.set(s, value)
				}
			}
			return
		}
	}
}

func containsAny(text []byte, words ...string) bool {
	for _, word := range words {
		if bytes.Contains(text, []byte(word)) {
			return true
		}
	}
	return false
}
