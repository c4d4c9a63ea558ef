package condition

import (
	"fmt"
	"iter"

	"glassraft/core"
)

// This file reads value(KEY), the one subject that calls a user's state machine.

func (s scope) valueOfKey() value {
	if s.Cluster != nil {
		v, err := machineValue(s.Cluster.Nodes()[s.node.ID-1], s.argument.word)
		if err != nil {
			return value{unknown: err.Error()}
		}
		return v
	}
	for _, pair := range s.node.Values {
		if pair.Key == s.argument.word {
			return value{word: pair.Value}
		}
	}
	return value{none: true}
}

// CheckValues returns an error if the condition uses value(KEY), and the state machine of a node that is up can't
// supply the value. That is a bug in the test or in the state machine.
func (c Condition) CheckValues(cluster *core.Cluster) error {
	for _, key := range c.root.keys() {
		for _, n := range cluster.Nodes() {
			if _, err := machineValue(n, key); err != nil {
				return err
			}
		}
	}
	return nil
}

// keys returns the argument of each value(KEY).
func (e *expression) keys() (keys []string) {
	for _, o := range []*operand{&e.comparison.left, &e.comparison.right} {
		if o.subject != nil && o.subject.word == "value" {
			keys = append(keys, o.argument.word)
		}
	}
	for i := range e.parts {
		keys = append(keys, e.parts[i].keys()...)
	}
	return keys
}

// machineValue returns the value of a key in a node's state machine, which needs a Get or All method like fsm.KV's.
func machineValue(n *core.Node, key string) (v value, err error) {
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("%v's state machine panicked in value(%s): %v", n.ID(), key, r)
		}
	}()
	switch machine := n.Machine().(type) {
	case nil: // The node is down.
	case interface{ Get(string) (string, bool) }:
		if word, found := machine.Get(key); found {
			return value{word: word}, nil
		}
	case interface {
		All() iter.Seq2[string, string]
	}:
		for each, word := range machine.All() {
			if each == key {
				return value{word: word}, nil
			}
		}
	default:
		return value{}, fmt.Errorf("value(%s) needs a method Get(key string) (string, bool) or All of %T", key, machine)
	}
	return value{none: true}, nil
}
