package export

import (
	"bufio"
	"fmt"
	"io"

	"glassraft/core"
)

// tlaEpoch is the first timestamp, in seconds. etcd/raft's validate.sh sorts the lines by
// timestamp as text, so all timestamps must have the same number of digits. With this epoch
// they always do, because a run lasts at most a year (core.TimeMax).
const tlaEpoch = 1_000_000_000

// TLA writes the run in the format of etcd/raft's TLA+ trace checker
// (tla/Traceetcdraft.tla and tla/validate.sh in the library's module). The
// library itself produces the events (raft.Config.TraceLogger), but only if the
// program is built with -tags with_tla. Otherwise TLA returns
// core.ErrNoLibraryTrace and writes nothing. It takes a millisecond of real time
// for each message that a node receives (see core.Cluster.TraceLibrary).
//
// Each line's timestamp (ts) is the virtual time in seconds, plus a fixed offset. Where necessary, it is raised to one
// microsecond after the previous line's, so that timestamps strictly increase. Only their order matters.
//
// The specification covers only part of the library. It accepts a run only if
//   - every node named in a configuration was added,
//   - each configuration change adds or removes one node,
//   - no node starts as a learner,
//   - no node uses Options.PreVote,
//   - no message arrives twice,
//   - no snapshot is forced with the core.SendSnapshot event, and
//   - no node restarts: etcd/raft traces a node's start before it has loaded the node's configuration, but the
//     specification expects that configuration in the trace.
//
// It also returns the same errors as [Trace].
func TLA(w io.Writer, config core.Config, events []core.Event) error {
	c, err := core.NewCluster(config)
	if err != nil {
		return err
	}
	out := bufio.NewWriter(w) // remembers the first write error, which Flush returns
	last := core.Time(-1)
	err = c.TraceLibrary(func(event []byte) {
		last = max(c.Now(), last+1)
		const second = 1000 * core.Millisecond
		_, _ = fmt.Fprintf(out, `{"level":"debug","ts":%d.%06d,"caller":"glassraft","msg":"trace","tag":"trace","event":%s}`+"\n",
			tlaEpoch+last/second, last%second, event)
	})
	if err != nil {
		return err
	}
	err = replay(c, events, func(int, core.Event, core.Effects) error { return nil })
	return flush(out, err)
}
