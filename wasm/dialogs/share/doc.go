// Package share lets the user take a run or a lesson elsewhere: as a link, a frame for another page, a QR code, a file, an
// export for another tool, or a picture.
//
// It prepares the content. The browser copies or saves it, and wasm/worker draws QR codes and writes exports.
//
// Read share.go (the dialog with links), then files.go.
package share
