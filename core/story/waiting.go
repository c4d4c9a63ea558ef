package story

import (
	"slices"

	"glassraft/core"
	"glassraft/core/internal/deadend"
	"glassraft/core/say"
)

// This file tells of requests that wait although the story knows no reason. fates.go tells of those that are stuck.

// overdueAfter is how long a request may wait before the story mentions it. By default, several elections fit into it.
const overdueAfter = 1000 * core.Millisecond

// tellOverdueRequests tells once for each request that it has waited long, unless the story has told why.
func (n *Narrator) tellOverdueRequests() {
	s, now := &n.requests, n.cluster.Now()
	if now < s.due {
		return
	}
	s.due = core.Never
	for i := range s.open {
		r := &s.open[i]
		isExplained := r.toldStuck || r.toldResult || r.toldFate
		switch {
		case isExplained || r.toldOverdue:
		case now < r.sent+overdueAfter:
			s.due = min(s.due, r.sent+overdueAfter)
		default:
			r.toldOverdue = true
			waits := fate{one: "{request} is still waiting at {node}", many: "{requests} are still waiting at {node}", value: r.id.Node.String()}
			cause := say.Fill("no answer after {time} ms", int64((now-r.sent)/core.Millisecond))
			if r.kind == core.KindRead && deadend.ReadAwaitsNobody(n.cluster, n.node(r.id.Node)) {
				cause = say.Text("only the answer to a heartbeat confirms a read, and no other member is left to send one")
			}
			n.tellRequest(r, waits, cause)
		}
	}
}

// describeOvertakenRead says that an answer is not the one to an earlier read with the same name; "" if no such read waits
// at the node.
func (n *Narrator) describeOvertakenRead(answered *request) string {
	isOvertaken := func(r request) bool {
		isEarlier := r.id.Node == answered.id.Node && r.id.Seq < answered.id.Seq
		return isEarlier && r.name == answered.name && r.result.Outcome == core.Pending
	}
	if !slices.ContainsFunc(n.requests.open, isOvertaken) {
		return ""
	}
	return say.Fill("an earlier read of {key} is still unanswered", say.Verbatim(clip(answered.text)))
}
