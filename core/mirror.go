//lint:file-ignore U1000 The mirrors name every field of the library's, those too that only an assignment of the whole copies.

package core

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"
)

// Clone copies a raft.RawNode field by field, because its public methods cannot: a node
// that starts from a disk loses its role, its votes, its progress and its unsent
// messages. These types mirror the library's fields with the same names, types and
// offsets, so that the copy can write to them. errLayout checks this before anything is
// written. It finds every field that the library adds, removes, moves or retypes, so that
// copies cannot forget it. A walk by reflection would need no mirrors, but would have to
// guess how to copy a field.
type (
	// rawNode mirrors raft.RawNode.
	rawNode struct {
		raft               *raftState
		asyncStorageWrites bool
		prevSoftSt         *raft.SoftState
		prevHardSt         *raftpb.HardState
		stepsOnAdvance     []*raftpb.Message
	}

	// raftState mirrors raft.raft.
	raftState struct {
		id                          uint64
		Term                        uint64
		Vote                        uint64
		readStates                  []raft.ReadState
		raftLog                     *raftLog
		maxMsgSize                  uint64
		maxUncommittedSize          uint64
		trk                         tracker.ProgressTracker
		state                       raft.StateType
		isLearner                   bool
		msgs                        []*raftpb.Message
		msgsAfterAppend             []*raftpb.Message
		lead                        uint64
		leadTransferee              uint64
		pendingConfIndex            uint64
		disableConfChangeValidation bool
		uncommittedSize             uint64
		readOnly                    *readOnly
		electionElapsed             int
		heartbeatElapsed            int
		checkQuorum                 bool
		preVote                     bool
		heartbeatTimeout            int
		electionTimeout             int
		randomizedElectionTimeout   int
		disableProposalForwarding   bool
		stepDownOnRemoval           bool
		tick                        func() // a method value of this very raft
		step                        func() // a plain function; its real signature has unexported types
		logger                      raft.Logger
		pendingReadIndexMessages    []*raftpb.Message
		traceLogger                 raft.TraceLogger
	}

	// raftLog mirrors raft.raftLog.
	raftLog struct {
		storage             raft.Storage
		unstable            unstable
		committed           uint64
		applying            uint64
		applied             uint64
		logger              raft.Logger
		maxApplyingEntsSize uint64
		applyingEntsSize    uint64
		applyingEntsPaused  bool
	}

	// unstable mirrors raft.unstable.
	unstable struct {
		snapshot           *raftpb.Snapshot
		entries            []*raftpb.Entry
		offset             uint64
		snapshotInProgress bool
		offsetInProgress   uint64
		logger             raft.Logger
	}

	// readOnly mirrors raft.readOnly.
	readOnly struct {
		option           raft.ReadOnlyOption
		acks             map[uint64]uint64
		unconfirmedReads []*readIndexRequest
		confirmedReads   uint64
	}

	// readIndexRequest mirrors raft.readIndexRequest.
	readIndexRequest struct {
		req   *raftpb.Message
		index uint64
	}
)

// errLayout says where the library differs from the mirrors; nil if they match. The types
// cannot change at run time, so one check is enough.
var errLayout = errors.Join(
	sameLayout(reflect.TypeFor[raft.RawNode](), reflect.TypeFor[rawNode](), "RawNode"),
	// The exported types need no mirror, but must not have more references than the copy
	// follows.
	onlyReferences[raft.SoftState](),
	onlyReferences[raft.ReadState]("RequestCtx"),
	onlyReferences[tracker.ProgressTracker]("Config", "Progress", "Votes"),
	onlyReferences[tracker.Config]("Voters", "Learners", "LearnersNext"),
	onlyReferences[tracker.Progress]("Inflights"), // it has a Clone method
)

// sameLayout returns ErrLibraryChanged, and where, if a type of the library differs from
// its mirror. A basic type may mirror a named one; interfaces must be identical.
func sameLayout(library, mirror reflect.Type, path string) error {
	if library == mirror {
		return nil
	}
	if library.Kind() != mirror.Kind() {
		return fmt.Errorf("%w: %s is a %v, was a %v", ErrLibraryChanged, path, library, mirror)
	}
	switch library.Kind() {
	case reflect.Struct:
		return sameFields(library, mirror, path)
	case reflect.Pointer, reflect.Slice:
		return sameLayout(library.Elem(), mirror.Elem(), path)
	case reflect.Array, reflect.Map, reflect.Interface, reflect.Chan, reflect.UnsafePointer:
		return fmt.Errorf("%w: %s is a %v, was a %v", ErrLibraryChanged, path, library, mirror)
	}
	return nil // numbers and functions; two functions are mirrored
}

func sameFields(library, mirror reflect.Type, path string) error {
	for i := range max(library.NumField(), mirror.NumField()) {
		switch {
		case i == library.NumField():
			return fmt.Errorf("%w: %s.%s is missing", ErrLibraryChanged, path, mirror.Field(i).Name)
		case i == mirror.NumField():
			return fmt.Errorf("%w: %s.%s is new", ErrLibraryChanged, path, library.Field(i).Name)
		}
		is, was := library.Field(i), mirror.Field(i)
		if _, known := mirror.FieldByName(is.Name); !known && library.NumField() > mirror.NumField() {
			return fmt.Errorf("%w: %s.%s is new", ErrLibraryChanged, path, is.Name)
		}
		if _, kept := library.FieldByName(was.Name); !kept && library.NumField() < mirror.NumField() {
			return fmt.Errorf("%w: %s.%s is missing", ErrLibraryChanged, path, was.Name)
		}
		if is.Name != was.Name || is.Offset != was.Offset {
			return fmt.Errorf("%w: %s.%s at %d was .%s at %d", ErrLibraryChanged, path, is.Name, is.Offset, was.Name, was.Offset)
		}
		if err := sameLayout(is.Type, was.Type, path+"."+is.Name); err != nil {
			return err
		}
	}
	return nil
}

// onlyReferences returns ErrLibraryChanged if the fields of T that an assignment would
// share are not exactly the known ones.
func onlyReferences[T any](known ...string) error {
	t := reflect.TypeFor[T]()
	var found []string
	for i := range t.NumField() {
		if f := t.Field(i); !plain(f.Type) {
			found = append(found, f.Name)
		}
	}
	if slices.Equal(found, known) {
		return nil
	}
	return fmt.Errorf("%w: %v refers to others by %s, did by %s", ErrLibraryChanged, t, strings.Join(found, " "), strings.Join(known, " "))
}

// plain reports whether assigning a value of the type copies all of it.
func plain(t reflect.Type) bool {
	switch t.Kind() {
	case reflect.Struct:
		for i := range t.NumField() {
			if !plain(t.Field(i).Type) {
				return false
			}
		}
		return true
	case reflect.Array:
		return plain(t.Elem())
	case reflect.Pointer, reflect.Map, reflect.Slice, reflect.Interface, reflect.Func, reflect.Chan, reflect.UnsafePointer:
		return false
	}
	return true
}
