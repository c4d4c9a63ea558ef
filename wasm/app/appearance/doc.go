// Package appearance holds how the page looks, whatever it shows: the theme, contrast, motion and the view for a projector.
// The files in web/src/styles do the rest, and package settings saves the user's choices.
package appearance
