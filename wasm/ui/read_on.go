package ui

// ReadOnButton draws the button that stands in for its next sibling while words lie below the edge of their pane. Only the browser
// knows when they do, so web/src/read-on.js shows it and handles its clicks.
func (b *Builder) ReadOnButton(parent string) {
	key := b.Add(parent, parent+".read-on", "button", "type", "button", "class", "read-on", "data-testid", "read-on")
	b.Text(key, key+".label", "span", "Read on")
	b.LineIcon(key, IconDown)
}
