package logged

import (
	"slices"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/internal/nodeset"
)

// These are parts of the library's lines.
const (
	CastVote         = "] cast Msg"
	InLease          = "lease is not expired"
	ChangePending    = "there are still pending configuration changes to apply"
	TransferReplaced = "abort previous transferring leadership"
)

// Contains reports whether the library logged a line with a text.
func Contains(effects core.Effects, text string) bool {
	return slices.ContainsFunc(effects, func(fx core.Effect) bool {
		l, is := fx.(core.Logged)
		return is && strings.Contains(l.Line, text)
	})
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
