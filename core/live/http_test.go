package live_test

import (
	"bufio"
	"bytes"
	"context"
	"io"
	"net/http"
	"sync"
	"time"

	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/encoding/protodelim"

	"glassraft/core"
)

// overHTTP is an example of one node's Transport. It has no authentication, and can't notice that an id is used twice.
type overHTTP struct {
	mux    *http.ServeMux
	via    http.RoundTripper // nil for the default
	queues sync.Map          // a chan parcel for each peer, which keeps its messages in order
}

type parcel struct {
	message *raftpb.Message
	done    func(delivered bool)
}

func (h *overHTTP) Attach(_ core.NodeID, receive func(*raftpb.Message) bool) error {
	h.mux.HandleFunc("POST /raft", func(w http.ResponseWriter, r *http.Request) {
		body, options := bufio.NewReader(r.Body), protodelim.UnmarshalOptions{MaxSize: -1} // A snapshot may have any size.
		for {
			m := &raftpb.Message{}
			err := options.UnmarshalFrom(body, m)
			if err == io.EOF {
				return
			}
			if err != nil || !receive(m) {
				w.WriteHeader(http.StatusServiceUnavailable)
				return
			}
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

// connect sends a peer its messages until the context ends. Each request takes all that are queued, because one round trip for
// each message would be far too slow.
func (h *overHTTP) connect(ctx context.Context, peer core.NodeID, url string) {
	client, queue := http.Client{Transport: h.via, Timeout: 10 * time.Second}, make(chan parcel, 256)
	h.queues.Store(peer, queue)
	for {
		var batch []parcel
		select {
		case p := <-queue:
			batch = append(batch, p)
		case <-ctx.Done():
			return
		}
		for range len(queue) {
			batch = append(batch, <-queue)
		}
		var body bytes.Buffer
		for _, p := range batch {
			_, _ = protodelim.MarshalTo(&body, p.message) // raft's messages are valid.
		}
		r, err := client.Post(url+"/raft", "application/octet-stream", &body)
		isDelivered := err == nil && r.Body.Close() == nil && r.StatusCode == http.StatusOK
		for _, p := range batch {
			p.done(isDelivered)
		}
	}
}
