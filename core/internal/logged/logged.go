package logged

import (
	"fmt"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/internal/nodeset"
)

// These are substrings of etcd/raft's log messages. The packages that explain events share them, so that they give the
// same reasons.
const (
	CastVote           = "] cast Msg"
	InLease            = "lease is not expired"
	ChangePending      = "there are still pending configuration changes to apply"
	TransferReplaced   = "abort previous transferring leadership"
	AlreadyLeader      = "ignoring MsgHup because already leader"
	AlreadyCampaigning = "ignored MsgTimeoutNow from"
	Unpromotable       = "is unpromotable and can not campaign"
	EarlierTerm        = "ignored a %s message with lower term"
	TransferToLearner  = "is learner. Ignored transferring leadership"
	TransferRepeated   = "is in progress, ignores request to same node"
	TransferToSelf     = "is already leader. Ignored transferring leadership to self"
	UnknownPeer        = "no progress available for"
	ChangeRefused      = "ignoring conf change"
	StillJoint         = "must transition out of joint config first"
	NotJoint           = "not in joint state; refusing empty conf change"
	LogFull            = "would exceed uncommitted entry size limit; dropping proposal"
	NoForwarding       = "not forwarding to leader"
)

// Find returns the first logged line that contains text, or the zero value.
func Find(effects core.Effects, text string) core.Logged {
	for _, fx := range effects {
		if l, is := fx.(core.Logged); is && strings.Contains(l.Line, text) {
			return l
		}
	}
	return core.Logged{}
}

// Contains reports whether etcd/raft logged a line that contains fmt.Sprintf(format, args...). format is a part of
// etcd/raft's own format string, such as EarlierTerm.
func Contains(effects core.Effects, format string, args ...any) bool {
	return Find(effects, fmt.Sprintf(format, args...)).Line != ""
}

// WithheldSnapshots returns the followers that need a snapshot, and get none because their leader hasn't heard from them lately.
func WithheldSnapshots(effects core.Effects) (leader core.NodeID, followers nodeset.Set) {
	for _, fx := range effects {
		l, _ := fx.(core.Logged)
		rest, found := strings.CutPrefix(l.Line, "ignore sending snapshot to ")
		if !found {
			continue
		}
		digits, _, _ := strings.Cut(rest, " ")
		if id, err := strconv.ParseUint(digits, 16, 64); err == nil {
			leader, followers = l.Node, followers.With(core.NodeID(id))
		}
	}
	return leader, followers
}
