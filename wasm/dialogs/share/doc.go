// Package share holds the state of the Share dialog, and the actions that save files. The user can share a run or a
// lesson as a link, an iframe for another website, a QR code, a file, an export for another tool, or an image.
//
// The package only prepares the content. The browser copies or saves it, and wasm/worker generates QR codes and
// exports.
//
// Read share.go (the dialog), then files.go and comments.go.
package share
