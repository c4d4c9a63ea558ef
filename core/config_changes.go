package core

import (
	"strings"

	"glassraft/memstore"
)

// OptionChanges are new values for some of a node's options. The others keep their
// values. The zero value changes nothing.
type OptionChanges struct {
	changedMask uint64 // bit i is set if values.settings()[i] changes
	values      Options
}

// ChangesFrom returns the options of o that differ from those in from, or from the defaults in BaseConfig. Applying the
// changes to either of these therefore gives o.
func (o Options) ChangesFrom(from Options) OptionChanges {
	changes, base := OptionChanges{values: o}, BaseConfig().Options
	old, usual := from.settings(), base.settings()
	for i, each := range o.settings() {
		if each.text() != old[i].text() || each.text() != usual[i].text() {
			changes.changedMask |= 1 << i
		}
	}
	return changes
}

// SetOption sets the new value of an option, like Options.SetOption.
func (c *OptionChanges) SetOption(name, value string) error {
	if err := c.values.SetOption(name, value); err != nil {
		return err
	}
	for i, each := range c.values.settings() {
		if each.name == name {
			c.changedMask |= 1 << i
		}
	}
	return nil
}

// String returns the changes as scripts write them, each after a space: " prevote=true
// checkquorum=false". SetOption can read them.
func (c OptionChanges) String() string {
	text := ""
	for i, each := range c.values.settings() {
		if c.changedMask&(1<<i) != 0 {
			text += " " + each.name + "=" + each.text()
		}
	}
	return text
}

// MarshalText returns the text of String without its first space, so that the changes can be saved, for example with
// encoding/json.
func (c OptionChanges) MarshalText() ([]byte, error) {
	return []byte(strings.TrimPrefix(c.String(), " ")), nil
}

// UnmarshalText is the inverse of MarshalText. It returns the errors of SetOption, and then changes nothing.
func (c *OptionChanges) UnmarshalText(text []byte) error {
	var parsed OptionChanges
	for _, each := range strings.Fields(string(text)) {
		name, value, _ := strings.Cut(each, "=")
		if err := parsed.SetOption(name, value); err != nil {
			return err
		}
	}
	*c = parsed
	return nil
}

// Of returns a copy of the options o with the changes applied.
func (c OptionChanges) Of(o Options) Options {
	if c.changedMask == 0 {
		return o
	}
	changed, values := o, c.values
	targets := changed.settings()
	for i, each := range values.settings() {
		if c.changedMask&(1<<i) == 0 {
			continue
		}
		if err := targets[i].set(each.text()); err != nil {
			panic("invariant: an option does not read what it wrote: " + err.Error())
		}
	}
	return changed
}

// setOptions changes the options of a node that is down. It returns ErrConfig if they do
// not fit together or do not fit what is on the disk.
func (n *Node) setOptions(changes OptionChanges) error {
	before := n.config.Options
	after := changes.Of(before)
	if after == before {
		return nil
	}
	if err := after.Validate(); err != nil {
		return err
	}
	if before.DurableMachine && !after.DurableMachine {
		if err := n.checkMachineRebuildable(n.store); err != nil {
			return err
		}
		n.durable = durableMachine{}
	}
	n.config.Options = after
	n.emit(OptionsChanged{Node: n.id, Before: before, After: after})
	return nil
}

// checkMachineRebuildable returns ErrConfig if the state machine cannot be rebuilt from the
// snapshot and the log on the disk.
func (n *Node) checkMachineRebuildable(store *memstore.Store) error {
	purged, _ := store.LogState()
	if covered := store.SnapshotIndex(); purged.Index > covered {
		return argumentRefusal("durable-machine", ErrConfig, "{node} needs durable-machine=true: its log starts after index {start}, but its snapshot covers only up to index {covered}", n.id, purged.Index, covered)
	}
	return nil
}
