package find_test

import (
	"bytes"
	"encoding/gob"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/anishathalye/porcupine"

	"glassraft/core/find"
	"glassraft/fsm"
)

// lockState is what a locks machine replicates.
type lockState struct {
	Applied  uint64
	Tokens   int            // the number of locks that were granted
	Held     map[string]int // the token of each lock that is held
	Sessions string
	Local    string `json:",omitempty"` // belongs to one node
}

// locks is a lock service. Its quirk is a bug, or a harmless peculiarity of its snapshots.
type locks struct {
	lockState
	sessions fsm.Sessions
	quirk    string
	order    []string // the locks in the order in which this machine has met them
}

func (l *locks) Apply(index uint64, data []byte) (fsm.Response, error) {
	if index <= l.Applied {
		return fsm.Response{}, fsm.ErrAlreadyApplied
	}
	l.Applied = index
	request, err := fsm.ParseRequest(data)
	switch {
	case err != nil:
		return fsm.Response{Status: fsm.StatusError, Value: err.Error()}, nil
	case l.quirk == "no sessions":
		return l.execute(request.Command), nil
	case l.quirk == "executes a retry":
		response := l.execute(request.Command)
		return l.sessions.Once(request, func(string) fsm.Response { return response }), nil
	}
	return l.sessions.Once(request, l.execute), nil
}

func (l *locks) execute(command string) fsm.Response {
	verb, name, _ := strings.Cut(command, " ")
	response := fsm.Response{Status: fsm.StatusOK}
	switch {
	case verb == "lock" && (l.Held[name] == 0 || l.quirk == "grants twice"):
		l.Tokens++
		l.Held[name] = l.Tokens
		response = fsm.Response{Status: fsm.StatusValue, Value: fmt.Sprint(l.Tokens)}
		if !slices.Contains(l.order, name) {
			l.order = append(l.order, name)
		}
	case verb == "lock":
		response = fsm.Response{Status: fsm.StatusDiffers}
	case verb == "unlock":
		delete(l.Held, name)
	case verb == "list" && l.quirk == "map order":
		response.Value = strings.Join(slices.Collect(maps.Keys(l.Held)), ",")
	case verb == "list":
		response.Value = strings.Join(slices.Sorted(maps.Keys(l.Held)), ",")
	}
	if strings.HasPrefix(l.quirk, "silent") {
		return fsm.Response{Status: fsm.StatusOK}
	}
	return response
}

func (l *locks) Snapshot() ([]byte, error) {
	s := l.lockState
	sessions, err := l.sessions.AppendText(nil)
	if err != nil {
		return nil, err
	}
	s.Sessions = string(sessions)
	switch l.quirk {
	case "omits a field", "silent, omits a field":
		s.Tokens = 0
	case "omits the index":
		s.Applied = 0
	case "timestamp":
		s.Local = fmt.Sprint(rand.IntN(200))
	case "history":
		s.Local = strings.Join(l.order, ",")
	case "gob", "compressed gob", "gob merges":
		var b bytes.Buffer
		if err := gob.NewEncoder(&b).Encode(s); err != nil || l.quirk != "compressed gob" {
			return b.Bytes(), err
		}
		return padded(b.Bytes()), nil
	}
	return json.Marshal(s)
}

// padded stands in for a compressor: the length of its result depends on the order of the bytes.
func padded(data []byte) []byte {
	sum := 0
	for _, b := range data {
		sum = (sum*31 + int(b)) % 7
	}
	return append(data, make([]byte, sum)...)
}

func (l *locks) Restore(snapshot []byte) (err error) {
	s := lockState{Held: map[string]int{}}
	if strings.HasSuffix(l.quirk, "merges") {
		s.Held = l.Held
	}
	if strings.Contains(l.quirk, "gob") {
		err = gob.NewDecoder(bytes.NewReader(snapshot)).Decode(&s)
	} else {
		err = json.Unmarshal(snapshot, &s)
	}
	if err != nil {
		return err
	}
	switch l.quirk {
	case "counts restores":
		s.Local = l.Local + "+"
	case "lists what it dropped":
		s.Local = l.Local
		for _, name := range slices.Sorted(maps.Keys(l.Held)) {
			if s.Held[name] == 0 {
				s.Local += name
			}
		}
	}
	l.lockState = s
	return l.sessions.UnmarshalText([]byte(s.Sessions))
}

func (l *locks) LastApplied() uint64 { return l.Applied }

func lockWorld(quirk string, changes ...func(*find.World)) find.World {
	w := find.Usual()
	w.Machine = func() fsm.StateMachine { return &locks{quirk: quirk, Held: map[string]int{}} }
	w.Requests = []string{"lock a", "lock b", "unlock a", "unlock b", "list"}
	for _, change := range changes {
		change(&w)
	}
	return w
}

func withState(w *find.World) {
	w.State = func(m fsm.StateMachine) string { return fmt.Sprint(m.(*locks).Tokens, m.(*locks).Held) }
}

// calm lets many requests through in few runs.
func calm(w *find.World) { w.Weather, w.Surprises = nil, nil }

func withRetries(w *find.World) { w.Retries = true }

func withModel(w *find.World) {
	w.Model = porcupine.Model{
		Init: func() any { return lockState{Held: map[string]int{}} },
		Step: func(state, input, output any) (bool, any) {
			if !slices.Contains(lockWorld("").Requests, input.(string)) {
				panic(input)
			}
			l := locks{lockState: state.(lockState)}
			l.Held = maps.Clone(l.Held)
			return l.execute(input.(string)) == output.(fsm.Response), l.lockState
		},
		DescribeState: func(state any) string { return fmt.Sprint(state.(lockState).Held) },
	}
}
