package live_test

import (
	"context"
	"net/http"
	"net/http/httptest"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/live"
)

const roundTrip = 10 * time.Millisecond

// distantHosts serves HTTP in memory, with a delay.
type distantHosts map[string]*http.ServeMux

func (hosts distantHosts) RoundTrip(r *http.Request) (*http.Response, error) {
	w := httptest.NewRecorder()
	time.Sleep(roundTrip / 2)
	hosts[r.URL.Host].ServeHTTP(w, r)
	time.Sleep(roundTrip / 2)
	return w.Result(), nil
}

func TestTheExampleTransportKeepsUp(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		t.Cleanup(func() { time.Sleep(time.Minute) }) // for the last requests
		peers, hosts := []core.NodeID{1, 2, 3}, distantHosts{"S1": {}, "S2": {}, "S3": {}}
		var nodes []*live.Node
		for _, id := range peers {
			h := &overHTTP{mux: hosts[id.String()], via: hosts}
			for _, peer := range peers {
				go h.connect(t.Context(), peer, "http://"+peer.String())
			}
			n, err := live.Start(live.Config{ID: id, Peers: peers, Transport: h})
			require.NoError(t, err)
			defer n.Stop()
			nodes = append(nodes, n)
		}
		time.Sleep(5 * time.Second)
		leader, err := nodes[0].WaitForLeader(t.Context())
		require.NoError(t, err)
		var writers sync.WaitGroup
		for range 400 {
			writers.Go(func() {
				ctx, cancel := context.WithTimeout(t.Context(), 5*roundTrip)
				defer cancel()
				_, err := nodes[leader-1].Write(ctx, "set x 1")
				assert.NoError(t, err)
			})
			time.Sleep(5 * time.Millisecond)
		}
		writers.Wait()
	})
}
