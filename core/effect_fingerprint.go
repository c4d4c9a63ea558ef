package core

import (
	"hash/crc32"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/fsm"
)

// Fingerprint is a hash of what a cluster has done since the start of the run. Replaying a saved run and comparing
// fingerprints shows whether a later release still behaves the same. The hash covers states, messages, disks, state
// machines, results and times. It omits log lines and reasons, which may be reworded, and effects that later releases
// add.
//
// Saved runs contain fingerprints, so what Add mixes in must never change.
type Fingerprint uint64

// Add returns the fingerprint after one more event, which ended at time now.
func (f Fingerprint) Add(now Time, effects Effects) Fingerprint {
	f = f.mix(uint64(now))
	for _, fx := range effects {
		f = f.mixEffect(fx)
	}
	return f
}

// mix adds one number to the hash.
func (f Fingerprint) mix(word uint64) Fingerprint {
	h := uint64(f) + word + 0x9e3779b97f4a7c15
	h ^= h >> 30
	h *= 0xbf58476d1ce4e5b9
	h ^= h >> 27
	return Fingerprint(h)
}

// These tags identify the effects that a fingerprint covers. They are separate from
// EffectKind, whose values may change.
const (
	tagStateChanged = iota + 1
	tagMessageSent
	tagMessageLost
	tagEntriesAppended
	tagHardStateSaved
	tagSnapshotInstalled
	tagApplied
	tagMembershipChanged
	tagNodeRestarted
	tagNodePanicked
	tagRequestDone
	tagClientDone
	tagOperationQueued
	tagOperationDone
)

func (f Fingerprint) mixEffect(fx Effect) Fingerprint {
	switch fx := fx.(type) {
	case StateChanged:
		return f.mixTag(tagStateChanged, fx.Node).mixState(fx.After)
	case MessageSent:
		return f.mixMessage(tagMessageSent, fx.Message).mix(uint64(fx.Message.Due))
	case MessageLost:
		return f.mixMessage(tagMessageLost, fx.Message)
	case EntriesAppended:
		return f.mixTag(tagEntriesAppended, fx.Node).mixEntries(fx.Entries).mix(uint64(fx.Overwritten))
	case HardStateSaved:
		return f.mixTag(tagHardStateSaved, fx.Node).mixHardState(fx.After)
	case SnapshotInstalled:
		return f.mixTag(tagSnapshotInstalled, fx.Node).mix(uint64(fx.ID.Term)).mix(uint64(fx.ID.Index))
	case Applied:
		return f.mixTag(tagApplied, fx.Node).mix(fx.Entry.GetIndex()).mixResponse(fx.Response)
	case MembershipChanged:
		return f.mixTag(tagMembershipChanged, fx.Node).mixMembership(fx.Membership)
	case NodeRestarted:
		return f.mixTag(tagNodeRestarted, fx.Node).mix(uint64(fx.Applied))
	case NodePanicked:
		return f.mixTag(tagNodePanicked, fx.Node)
	case RequestDone:
		return f.mixTag(tagRequestDone, fx.Handle.Node).mix(uint64(fx.Handle.Seq)).mixResult(fx.Result)
	case ClientDone:
		return f.mix(tagClientDone).mix(uint64(fx.Client)).mix(uint64(fx.Op)).mixResult(fx.Result)
	case OperationQueued:
		op := fx.Operation
		return f.mixTag(tagOperationQueued, op.ID.Node).mix(uint64(op.ID.Seq)).mix(uint64(op.Due))
	case OperationDone:
		return f.mixTag(tagOperationDone, fx.Operation.ID.Node).mix(uint64(fx.Operation.ID.Seq))
	}
	return f
}

func (f Fingerprint) mixTag(tag uint64, id NodeID) Fingerprint { return f.mix(tag).mix(uint64(id)) }

func (f Fingerprint) mixState(s State) Fingerprint {
	f = f.mix(uint64(s.Role)).mix(uint64(s.Term))
	return f.mix(uint64(s.Vote)).mix(uint64(s.Leader)).mix(uint64(s.Commit))
}

func (f Fingerprint) mixHardState(h HardState) Fingerprint {
	return f.mix(uint64(h.Vote.Term)).mix(uint64(h.Vote.Node)).mix(uint64(h.Commit))
}

func (f Fingerprint) mixMessage(tag uint64, m *Message) Fingerprint {
	r := m.Raft
	f = f.mixTag(tag, m.ID.From).mix(uint64(m.ID.Seq)).mix(uint64(m.ID.Copy)).mix(uint64(r.GetType())).mix(r.GetTo())
	f = f.mix(r.GetTerm()).mix(r.GetLogTerm()).mix(r.GetIndex()).mix(r.GetCommit())
	if r.GetReject() {
		f = f.mix(r.GetRejectHint() + 1)
	}
	return f.mixEntries(r.GetEntries())
}

// mixEntries mixes in the number of entries, the first index, and the first and last term. The
// rest follows from the events.
func (f Fingerprint) mixEntries(list []*raftpb.Entry) Fingerprint {
	f = f.mix(uint64(len(list)))
	if len(list) > 0 {
		first, last := list[0], list[len(list)-1]
		f = f.mix(first.GetIndex()).mix(first.GetTerm()).mix(last.GetTerm())
	}
	return f
}

func (f Fingerprint) mixMembership(m Membership) Fingerprint {
	for _, ids := range [...][]NodeID{m.Voters, m.Outgoing, m.Learners, m.LearnersNext} {
		f = f.mix(uint64(len(ids)))
		for _, id := range ids {
			f = f.mix(uint64(id))
		}
	}
	return f
}

func (f Fingerprint) mixResult(r Result) Fingerprint {
	return f.mix(uint64(r.Outcome)).mixResponse(r.Response)
}

// mixResponse mixes in a state machine's response, except for error texts, which may be
// reworded.
func (f Fingerprint) mixResponse(r Response) Fingerprint {
	f = f.mix(uint64(r.Status))
	if r.Status == fsm.StatusError || r.Value == "" {
		return f
	}
	return f.mix(uint64(crc32.ChecksumIEEE([]byte(r.Value))))
}
