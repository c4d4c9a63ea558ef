// Package command has the actions that change the cluster: requests, faults, membership changes and an operator's work. Each of
// them turns the selection and its form into commands of the script language, which package dispatch passes to the session.
//
// Read client.go first: it has Propose. node.go, operator.go, membership.go and network.go look alike.
package command
