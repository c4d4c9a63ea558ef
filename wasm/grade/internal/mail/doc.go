// Package mail parses saved email: an .eml file, or an mbox with several messages. It extracts only the sender, the
// texts and the attachments, and reads as much of a damaged message as it can.
package mail
