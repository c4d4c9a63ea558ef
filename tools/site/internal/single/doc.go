// Package single turns a built site into one HTML file, which works without a server.
//
// Scripts, the style sheet and the icon replace the tags that refer to them. All other files go into data elements, where
// web/src/single-file.js finds them. The Content-Security-Policy allows the inline scripts and styles by their hashes.
//
//	err := single.CheckTarget("glassraft.html")
//	size, err := single.Write("glassraft.html", report, contents, single.Opened{})
package single
