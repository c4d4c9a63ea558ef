// Package appearance holds the user's display preferences, such as the theme, contrast, motion and presentation mode.
// The style sheets in web/src/styles implement them. Package settings saves most of them, but not presentation mode.
package appearance
