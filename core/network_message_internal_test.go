package core

import (
	"testing"

	"github.com/stretchr/testify/require"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"go.etcd.io/raft/v3/raftpb"
)

// fill sets every field of a message to a value other than its default.
func fill(m protoreflect.Message, depth int) {
	fields := m.Descriptor().Fields()
	for i := range fields.Len() {
		f := fields.Get(i)
		nested := f.Kind() == protoreflect.MessageKind
		switch {
		case nested && depth == 0:
		case f.IsList() && nested:
			list := m.Mutable(f).List()
			for range 2 {
				fill(list.AppendMutable().Message(), depth-1)
			}
		case f.IsList():
			m.Mutable(f).List().Append(scalar(f))
		case nested:
			fill(m.Mutable(f).Message(), depth-1)
		default:
			m.Set(f, scalar(f))
		}
	}
}

func scalar(f protoreflect.FieldDescriptor) protoreflect.Value {
	switch f.Kind() {
	case protoreflect.BoolKind:
		return protoreflect.ValueOfBool(true)
	case protoreflect.BytesKind:
		return protoreflect.ValueOfBytes([]byte(f.Name()))
	case protoreflect.EnumKind:
		values := f.Enum().Values()
		return protoreflect.ValueOfEnum(values.Get(values.Len() - 1).Number())
	case protoreflect.Uint64Kind:
		return protoreflect.ValueOfUint64(uint64(f.Number()) + 40)
	}
	panic("a kind of field that the library did not use: " + f.Kind().String())
}

// This test fails if the library adds a field that cloneMessage does not copy.
func TestCloneMessageCopiesEveryField(t *testing.T) {
	t.Parallel()
	full := &raftpb.Message{}
	fill(full.ProtoReflect(), 4)
	fields := full.ProtoReflect().Descriptor().Fields()
	for i := range fields.Len() {
		require.True(t, full.ProtoReflect().Has(fields.Get(i)), "%v is empty", fields.Get(i).Name())
	}
	require.True(t, proto.Equal(full, cloneMessage(full)))
	require.True(t, proto.Equal(&raftpb.Message{}, cloneMessage(&raftpb.Message{})))
}

// What raft writes to its own message must not appear in the copy.
func TestCloneMessageSharesNothingThatRaftWritesTo(t *testing.T) {
	t.Parallel()
	m := &raftpb.Message{}
	fill(m.ProtoReflect(), 4)
	c := cloneMessage(m)
	before := proto.CloneOf(c)
	m.To = new(uint64(9)) // as a follower does when it forwards
	m.Entries[0] = &raftpb.Entry{}
	m.Entries = append(m.Entries[:1], &raftpb.Entry{})
	m.Responses[1] = nil
	require.True(t, proto.Equal(before, c))
	c.Entries = append(c.Entries, &raftpb.Entry{})
	require.Len(t, m.Entries, 2)
}

func TestOnlyWritableMessagesAreCopied(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name    string
		kind    raftpb.MessageType
		entries []*raftpb.Entry
		copied  bool
	}{
		{"a proposal", raftpb.MsgProp, nil, true},
		{"a read", raftpb.MsgReadIndex, nil, true},
		{"a transfer", raftpb.MsgTransferLeader, nil, true},
		{"entries with spare capacity", raftpb.MsgApp, make([]*raftpb.Entry, 1, 2), true},
		{"entries without", raftpb.MsgApp, make([]*raftpb.Entry, 1), false},
		{"a heartbeat", raftpb.MsgHeartbeat, nil, false},
	} {
		m := &raftpb.Message{Type: row.kind.Enum(), Entries: row.entries}
		require.Equal(t, row.copied, copyIfWritable(m) != m, row.name)
	}
}
