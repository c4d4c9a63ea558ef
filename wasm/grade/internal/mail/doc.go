// Package mail takes saved mail apart: an .eml file, or an mbox with several messages. It only finds the sender, the texts and the
// attachments, and reads as much of a damaged message as it can.
package mail
