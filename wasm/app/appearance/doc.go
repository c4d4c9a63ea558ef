// Package appearance holds the user's display preferences, such as the theme, contrast, motion and presentation mode.
// The style sheets in web/src/styles implement them, and package settings saves them.
package appearance
