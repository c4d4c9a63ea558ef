package core

import "reflect"

// NodeOf returns the node that an event names in its first field, Node. It returns 0 for
// events on the network, on clients, on new nodes or on all nodes. For a Deliver, use
// MessageOf and look up the message's receiver.
func NodeOf(e Event) NodeID { return firstField[NodeID](e, "Node") }

// MessageOf returns the message that an event names in its first field, Msg; zero if
// there is none.
func MessageOf(e Event) MsgID { return firstField[MsgID](e, "Msg") }

// firstField returns the event's first field if it has this name; zero otherwise.
func firstField[T any](e Event, name string) (value T) {
	if v := reflect.ValueOf(e); v.Kind() == reflect.Struct && v.NumField() > 0 && v.Type().Field(0).Name == name {
		value, _ = v.Field(0).Interface().(T)
	}
	return value
}
