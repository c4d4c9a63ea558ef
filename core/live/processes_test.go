package live_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/live"
	"glassraft/tools/suite"
)

// memberVariable makes the test program a member with that id.
const memberVariable = "GLASSRAFT_LIVE_MEMBER"

func TestMain(m *testing.M) {
	if id, err := strconv.Atoi(os.Getenv(memberVariable)); err == nil {
		serve(core.NodeID(id))
		return
	}
	m.Run()
}

// serve prints its URL, and runs a node until its input ends.
func serve(id core.NodeID) {
	transport := &overHTTP{mux: http.NewServeMux()}
	config := live.Config{ID: id, Transport: transport, SnapshotBytes: 2000}
	if id <= 3 {
		config.Peers = []core.NodeID{1, 2, 3}
	}
	node, startErr := live.Start(config)
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err := errors.Join(startErr, err); err != nil {
		log.Fatal(err)
	}
	transport.mux.HandleFunc("POST /{verb}/{id}", func(w http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(r.Body)
		number, _ := strconv.Atoi(r.PathValue("id"))
		var value string
		switch ctx, peer := r.Context(), core.NodeID(number); r.PathValue("verb") {
		case "connect":
			go transport.connect(context.Background(), peer, string(body))
		case "write":
			_, err = node.Write(ctx, string(body))
		case "read":
			value, _, err = node.Read(ctx, string(body))
		case "remove":
			err = node.Remove(ctx, peer)
		case "learner":
			err = node.AddLearner(ctx, peer)
		case "voter":
			err = node.AddVoter(ctx, peer)
		}
		if err != nil {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
		fmt.Fprint(w, value)
	})
	go http.Serve(listener, transport.mux)
	fmt.Printf("http://%v\n", listener.Addr())
	_, _ = io.Copy(io.Discard, os.Stdin)
}

type member struct {
	process *os.Process
	url     string
}

type members map[int]member

func (all members) start(t *testing.T, id int) {
	command := exec.CommandContext(t.Context(), os.Args[0])
	command.Env, command.Stderr = append(os.Environ(), fmt.Sprint(memberVariable, "=", id)), os.Stderr
	_, inErr := command.StdinPipe()
	out, outErr := command.StdoutPipe()
	require.NoError(t, errors.Join(inErr, outErr, command.Start()))
	t.Cleanup(func() { _ = command.Wait() })
	m := member{process: command.Process}
	_, err := fmt.Fscan(out, &m.url)
	require.NoError(t, err)
	for otherID, other := range all {
		members{id: m}.ask(t, "connect", otherID, other.url)
		members{otherID: other}.ask(t, "connect", id, m.url)
	}
	all[id] = m
}

// ask tries the members until one succeeds.
func (all members) ask(t *testing.T, verb string, id int, body string) (answer string, from int) {
	client := http.Client{Timeout: 10 * time.Second}
	for range 3000 {
		for from, m := range all {
			r, err := client.Post(fmt.Sprintf("%s/%s/%d", m.url, verb, id), "text/plain", strings.NewReader(body))
			if err != nil {
				continue
			}
			data, err := io.ReadAll(r.Body)
			if errors.Join(err, r.Body.Close()) == nil && r.StatusCode == http.StatusOK {
				return string(data), from
			}
		}
		time.Sleep(20 * time.Millisecond)
	}
	t.Fatalf("no member took %s %d %s", verb, id, body)
	return "", 0
}

func TestAKilledLeaderIsReplacedOverHTTP(t *testing.T) {
	suite.FullOnly(t, "it starts processes")
	all := members{}
	for id := range 3 {
		all.start(t, id+1)
	}
	confirmed, sequence := "", 0
	writeSome := func() (leader int) {
		for range 50 {
			sequence++
			_, leader = all.ask(t, "write", 0, fmt.Sprintf("@alice/%d append x %d,", sequence, sequence))
			confirmed += fmt.Sprint(sequence, ",")
		}
		return leader
	}
	leader := writeSome()
	require.NoError(t, all[leader].process.Kill())
	delete(all, leader)
	writeSome()

	all.ask(t, "remove", leader, "")
	all.start(t, 4)
	all.ask(t, "learner", 4, "")
	members{4: all[4]}.ask(t, "read", 0, "x")
	all.ask(t, "voter", 4, "")
	writeSome()
	for id, m := range all {
		value, _ := members{id: m}.ask(t, "read", 0, "x")
		require.Equal(t, confirmed, value)
	}
}
