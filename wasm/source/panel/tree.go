package panel

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/wasm/source/calls"
	"glassraft/wasm/source/guide"
	"glassraft/wasm/source/replay"
	"glassraft/wasm/vdom"
)

// treeRowsMax limits how many rows around the selected one are drawn, so that patches stay small.
const treeRowsMax = 120

// treeState is the tree of an event's calls.
type treeState struct {
	showSmall  bool // small calls have rows too; kept when the event changes
	generation int  // incremented whenever the event changes

	calls []*calls.Call // in the order in which they began
	order map[*calls.Call]int
	rows  []*guide.Row
	rowOf map[*calls.Call]*guide.Row
	open  map[*calls.Call]bool
}

// treeItem is a row that is visible.
type treeItem struct {
	*guide.Row
	parent                   *treeItem
	level, posInSet, setSize int // counted from 1, as in ARIA; setSize counts the rows with the same parent
	hasChildren              bool
}

func (t *treeState) reset(e *replay.Event) {
	*t = treeState{showSmall: t.showSmall, generation: t.generation + 1, order: map[*calls.Call]int{}, open: map[*calls.Call]bool{}}
	if e == nil {
		return
	}
	for c := range calls.All(e.Calls...) {
		t.order[c], t.calls = len(t.calls), append(t.calls, c)
	}
	t.fold(e)
}

func (t *treeState) fold(e *replay.Event) {
	t.rows, t.rowOf = guide.Tree(e, t.showSmall), map[*calls.Call]*guide.Row{}
	t.index(t.rows)
}

func (t *treeState) index(rows []*guide.Row) {
	for _, row := range rows {
		t.rowOf[row.Call] = row
		t.index(row.Children)
	}
}

func (t *treeState) hasRow(c *calls.Call) bool { return t.rowOf[c] != nil }

// reveal expands the ancestors of c, which may be nil.
func (t *treeState) reveal(c *calls.Call) {
	for c != nil && c.Caller != nil {
		c = c.Parent()
		t.open[c] = true
	}
}

// callID returns an ID for c, to use as a command's argument. It includes the generation, because a click may arrive
// after the event has changed.
func (t *treeState) callID(c *calls.Call) string { return fmt.Sprint(t.generation, ".", t.order[c]) }

// call returns the call with this ID, or nil if it is not in the current event.
func (t *treeState) call(id string) *calls.Call {
	if index, isCurrent := strings.CutPrefix(id, fmt.Sprint(t.generation, ".")); isCurrent {
		return item(t.calls, index)
	}
	return nil
}

// items returns the visible rows, and the index of the selected call's row, or -1. The selected call gets an extra row
// if the tree would otherwise hide it, as a small or repeated call.
func (t *treeState) items(selected *calls.Call) (list []*treeItem, index int) {
	extra := map[*calls.Call]*guide.Row{} // by parent
	for c := selected; c != nil && !t.hasRow(c); c = c.Parent() {
		summary := valuesText(c.Results)
		extra[c.Parent()] = &guide.Row{Call: c, Name: c.Function.Name, Summary: summary, IsCode: true, Repeats: 1}
	}
	var add func(parent *treeItem, of *calls.Call, rows []*guide.Row, level int)
	add = func(parent *treeItem, of *calls.Call, rows []*guide.Row, level int) {
		if row := extra[of]; row != nil {
			byOrder := func(r *guide.Row, order int) int { return t.order[r.Call] - order }
			at, _ := slices.BinarySearchFunc(rows, t.order[row.Call], byOrder)
			rows = slices.Insert(slices.Clone(rows), at, row)
		}
		for i, row := range rows {
			it := &treeItem{row, parent, level, i + 1, len(rows), len(row.Children) > 0 || extra[row.Call] != nil}
			list = append(list, it)
			if t.open[row.Call] {
				add(it, row.Call, row.Children, level+1)
			}
		}
	}
	add(nil, nil, t.rows, 1)
	return list, slices.IndexFunc(list, func(it *treeItem) bool { return it.Call == selected })
}

func (m *Model) selectCall(id string) {
	if c := m.tree.call(id); c != nil {
		m.goToCall(c)
		m.tree.open[c] = true
	}
}

// toggleCall expands or collapses a call. If collapsing it hides the selected call, the collapsed call becomes
// selected.
func (m *Model) toggleCall(id string) {
	c := m.tree.call(id)
	if c == nil {
		return
	}
	m.tree.open[c] = !m.tree.open[c]
	for inner := m.at.call; inner != nil && !m.tree.open[c]; inner = inner.Parent() {
		if inner.Parent() == c {
			m.goToLine(inner.Caller)
		}
	}
}

func (m *Model) toggleSmall() {
	m.tree.showSmall = !m.tree.showSmall
	if m.event != nil {
		m.tree.fold(m.event)
		m.moves++
	}
}

const treeKeys = "ArrowUp ArrowDown ArrowLeft ArrowRight Home End Enter"

// handleTreeKey implements the keys of the ARIA tree pattern. The selection follows the focus, and Enter moves the
// focus to the listing.
func (m *Model) handleTreeKey(key string) {
	items, i := m.tree.items(m.at.call)
	if len(items) == 0 {
		return
	}
	target := i
	switch {
	case key == "Enter":
		m.listing.focus()
	case key == "End":
		target = len(items) - 1
	case key == "Home" || i < 0:
		target = 0
	case key == "ArrowUp":
		target = max(i-1, 0)
	case key == "ArrowDown":
		target = min(i+1, len(items)-1)
	default:
		it := items[i]
		switch isOpen := it.hasChildren && m.tree.open[it.Call]; {
		case key == "ArrowRight" && isOpen:
			target = i + 1
		case key == "ArrowRight":
			m.tree.open[it.Call] = true
		case key == "ArrowLeft" && isOpen:
			m.tree.open[it.Call] = false
		case key == "ArrowLeft" && it.parent != nil:
			target = slices.Index(items, it.parent)
		}
	}
	if target != i {
		m.goToCall(items[target].Call)
	}
}

// onlyNode returns the node on which all calls of the event ran, or 0 if there are several.
func (m *Model) onlyNode() (node core.NodeID) {
	for _, c := range m.event.Calls {
		if c.Node != 0 && node != 0 && c.Node != node {
			return 0
		}
		node = max(node, c.Node)
	}
	return node
}

// drawTree draws the call tree. The container has the focus, rather than a row, so the focus isn't lost when rows are
// removed.
func (m *Model) drawTree(g *vdom.Group, parent string) {
	node := m.onlyNode()
	// Translators: Calls of the library's functions.
	title := say.Text(either(node == 0, "Calls", say.Fill("Calls on {node}", node)))
	header := g.Add(parent, Root+".calls", "div", "class", "source-tree-header")
	g.AddText(header, header+".title", "h3", title, "class", "source-title")
	addButton(g, header, Root+".small", either(m.tree.showSmall, "Hide the small calls", "Show the small calls too"), commandSmall, "", "class", "source-link", "data-testid", "source-small")
	items, selected := m.tree.items(m.at.call)
	from := max(0, min(selected-treeRowsMax/2, len(items)-treeRowsMax))
	to := min(len(items), from+treeRowsMax)
	if len(items) > 0 {
		tree := g.Add(parent, Root+".tree", "div", "class", "scroll source-tree", "role", "tree", "aria-label", title, "tabindex", "0", "data-testid", "source-tree", "data-rows", "[role=treeitem]",
			"aria-activedescendant", when(selected >= 0, m.rowID(m.at.call)), "data-source-keys", treeKeys, "data-source-key-command", commandTreeKey)
		for _, it := range items[from:to] {
			m.drawTreeItem(g, tree, it, node == 0)
		}
	}
	if from > 0 {
		addButton(g, parent, Root+".earlier", "Earlier calls", commandCall, m.tree.callID(items[from-1].Call), "class", "source-link")
	}
	if to < len(items) {
		addButton(g, parent, Root+".later", "Later calls", commandCall, m.tree.callID(items[to].Call), "class", "source-link")
	}
}

func (m *Model) rowID(c *calls.Call) string { return Root + "-call-" + strconv.Itoa(m.tree.order[c]) }

// indentMax is the deepest indentation that the style sheet supports, for both calls and source lines.
const indentMax = 12

func (m *Model) drawTreeItem(g *vdom.Group, tree string, it *treeItem, namesNode bool) {
	name, isSelected := m.tree.callID(it.Call), it.Call == m.at.call
	key := fmt.Sprint(Root, ".call.", m.tree.order[it.Call])
	indent := fmt.Sprint("in", min(it.level-1, indentMax))
	row := g.Add(tree, key, "div", "id", m.rowID(it.Call), "class", indent, "role", "treeitem",
		"aria-level", strconv.Itoa(it.level), "aria-posinset", strconv.Itoa(it.posInSet), "aria-setsize", strconv.Itoa(it.setSize),
		"aria-expanded", when(it.hasChildren, fmt.Sprint(m.tree.open[it.Call])), "aria-selected", fmt.Sprint(isSelected),
		"data-source", commandCall, "data-arg", name, "data-in-view", when(isSelected, strconv.Itoa(m.moves)))
	g.Add(row, row+".toggle", "span", "class", "toggle", "aria-hidden", "true", "data-source", when(it.hasChildren, commandToggle), "data-arg", name)
	if namesNode && it.level == 1 && it.Call.Node != 0 {
		g.AddText(row, row+".node", "b", it.Call.Node.String(), "translate", "no")
	}
	g.AddText(row, row+".name", "code", it.Name)
	setCodeTitle(g, it.Call.Function.Name)
	if it.Repeats > 1 {
		g.AddText(row, row+".repeats", "span", fmt.Sprint("×", it.Repeats), "class", "repeats", "translate", "no")
	}
	switch {
	case m.decision != nil && m.decision.In == it.Call:
		// Translators: Marks the call that decided what the event did.
		g.AddText(row, row+".decides", "b", "decides", "class", "outcome")
	case it.Summary != "":
		g.AddText(row, row+".summary", "span", it.Summary, "class", "outcome", "translate", when(it.IsCode, "no"))
	default:
		return
	}
	setCodeTitle(g, either(it.IsCode, it.Summary, say.Shown(it.Summary)))
}
