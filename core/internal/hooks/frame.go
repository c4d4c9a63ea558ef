package hooks

import "glassraft/core"

// Parts is a set of those parts of a view.Frame that take time to capture. A whole frame costs several times as much as
// an event, so a search captures only what its condition reads.
type Parts uint16

const (
	PartLog        Parts = 1 << iota // Node.Log
	PartMembership                   // Node.Membership and Node.Standing
	PartRole                         // Node.Campaign, Node.Progress and Node.Transferee
	PartRequests                     // Node.Asked and Node.Waiting
	PartWork                         // Node.Ready and Node.Pending
	PartValues                       // Node.Values and Node.Sessions
	PartMessages                     // Frame.Messages
	PartLinks                        // Frame.Links
)

// RefreshFrame updates some parts of a *view.Frame in place, from a cluster. Package view sets it.
//
// It always updates Event and Now, and each node's ID, Up, DownReason, Paused, Stuck, Role, Term, Vote,
// Leader, Commit, Applied and Saved. All other fields are stale. The frame must be empty at first, and
// nothing else may change it.
var RefreshFrame func(frame any, cluster *core.Cluster, parts Parts)
