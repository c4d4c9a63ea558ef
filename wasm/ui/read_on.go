package ui

// ReadOnButton draws the "Read on" button, which replaces the next element until the reader has scrolled to the end of
// the text. Only the browser knows the scroll position, so web/src/read-on.js shows the button and handles its clicks.
func (b *Builder) ReadOnButton(parent string) {
	key := b.Add(parent, parent+".read-on", "button", "type", "button", "class", "read-on", "data-testid", "read-on")
	b.Text(key, key+".label", "span", "Read on")
	b.LineIcon(key, IconDown)
}
