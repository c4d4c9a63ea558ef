// Package command defines the actions that change the cluster: client requests, faults, membership changes and operator
// tasks. An action turns the current selection and the values of its form into commands of the script language. It
// doesn't run them: package dispatch passes them to the session. So where a comment says that a Commands function
// crashes a node, for example, it returns the commands that do so.
//
// Start with propose in client.go. The actions in node.go, operator.go, membership.go and network.go follow the same
// pattern.
//
// # Terms
//
// The glossary in wasm/doc.go defines the words that several packages share. This package also uses:
//
//	request field   the text field below the stage in which the user types a client request, such as x=5
//	client session  a client's name and a sequence number, such as @anna/1, by which fsm.KV detects a retried request
//	link            the one-way connection from one node to another, with settings for latency, loss and so on
//	custom link     a link with its own settings; all others use the default settings (core.Cluster.UsualLink)
//	random faults   the web app's name for weather; the level, such as Calm or Rough, is a schedule.Hostility
package command
