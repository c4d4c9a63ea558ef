package live_test

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"sync"
	"time"

	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"glassraft/core"
)

// overHTTP is an example of one node's Transport. It has no authentication, and can't notice that an id is used twice.
type overHTTP struct {
	mux    *http.ServeMux
	queues sync.Map // a chan parcel for each peer, which keeps its messages in order
}

type parcel struct {
	message *raftpb.Message
	done    func(delivered bool)
}

func (h *overHTTP) Attach(_ core.NodeID, receive func(*raftpb.Message) bool) error {
	h.mux.HandleFunc("POST /raft", func(w http.ResponseWriter, r *http.Request) {
		m := &raftpb.Message{}
		data, err := io.ReadAll(r.Body)
		if err != nil || proto.Unmarshal(data, m) != nil || !receive(m) {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
	})
	return nil
}

func (h *overHTTP) Send(m *raftpb.Message, done func(delivered bool)) {
	found, _ := h.queues.Load(core.NodeID(m.GetTo()))
	queue, _ := found.(chan parcel)
	select {
	case queue <- parcel{m, done}:
	default: // The peer is unknown, or its queue is full.
		done(false)
	}
}

// connect sends a peer its messages until the context ends.
func (h *overHTTP) connect(ctx context.Context, peer core.NodeID, url string) {
	client, queue := http.Client{Timeout: 10 * time.Second}, make(chan parcel, 256)
	h.queues.Store(peer, queue)
	for {
		select {
		case p := <-queue:
			data, _ := proto.Marshal(p.message) // raft's messages are valid.
			r, err := client.Post(url+"/raft", "application/protobuf", bytes.NewReader(data))
			p.done(err == nil && r.Body.Close() == nil && r.StatusCode == http.StatusOK)
		case <-ctx.Done():
			return
		}
	}
}
