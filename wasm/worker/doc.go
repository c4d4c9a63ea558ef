// Command export is the program for tasks that take long or that few people need: it converts a run into the formats that other
// tools read, draws the QR codes of links, explains the logs of a real cluster, and searches for runs.
//
// The page loads it only when the user asks for one of these, so that nobody else has to wait for it. The formats, the code that
// writes them and the part of the raft library that writes its own trace (build tag with_tla) would make up a tenth of the page.
//
// It does one task and ends. It runs in a worker, so that the page stays usable meanwhile, and it knows nothing about the page:
// web/src/worker-client.js starts it, and web/src/worker/task.js sets the task and returns the answer.
//
// Read main.go (the tasks), then forms.go (the formats), code.go (QR codes), logs.go and find.go. main_other.go is for all other platforms.
package main
