// Package textedit edits the page's HTML as text, and fails if the place to edit is missing or ambiguous.
package textedit
