package app

import (
	"fmt"
	"strings"

	"glassraft/core"
	"glassraft/core/script"
	"glassraft/wasm/app/action"
)

// suggestionActions returns the actions for the moves that free play suggests.
func (m *Model) suggestionActions() []action.Action {
	return []action.Action{
		{
			ID: action.Suggestion, Help: "Make this move, and play until the cluster is at rest",
			Enabled: func() bool { return m.Session.Situation() != nil },
			Do:      action.IntArg(m.followSuggestion),
		},
		{
			ID: action.SendAgain, Help: "Send the same write to the newest leader",
			Enabled: func() bool { _, move := m.Session.Retry(); return move.Events != nil },
			Do:      func(string) error { _, move := m.Session.Retry(); return m.Session.PlayMove(move) },
		},
		{ID: action.NewWithClients, Help: "Start a new cluster, and let simulated clients keep writing", NeedsRun: true, Do: m.startWithClients},
	}
}

func (m *Model) followSuggestion(i int) error {
	moves := m.Session.Situation().Moves
	if i < 0 || i >= len(moves) {
		return action.ErrGone
	}
	if id := moves[i].Action; id != "" {
		return m.Dispatcher.Run(action.Invocation{ID: id, Arg: moves[i].Arg})
	}
	if value := moves[i].Value; value > 0 && m.Commands.Request == fmt.Sprintf("x=%d", value) {
		m.Commands.SetRequest(fmt.Sprintf("x=%d", value+1)) // Keep the user's next write distinct from this move's.
	}
	return m.Session.PlayMove(moves[i])
}

// startWithClients starts a cluster like the current one, with the same steady clients or else the usual ones. settings may
// change the configuration, as the words of a script's config line do.
func (m *Model) startWithClients(settings string) error {
	clients := steadyClients(m.Session.History().Cluster())
	if err := m.Setup.StartAgain(strings.Fields(settings)...); err != nil {
		return err
	}
	if clients == nil {
		return m.Dispatcher.Run(action.Invocation{ID: action.StartClients})
	}
	return m.Session.ExecuteAndPlay(clients...)
}

// steadyClients returns the commands that add a cluster's steady clients, with one command for neighbours that are alike.
func steadyClients(c *core.Cluster) (commands []script.Action) {
	var add core.AddClients
	for _, client := range c.Clients() {
		if !client.IsSteady() {
			continue
		}
		if add.Count > 0 && add.Options == client.Options() {
			commands = commands[:len(commands)-1]
		} else {
			add = core.AddClients{Options: client.Options()}
		}
		add.Count++
		commands = append(commands, script.Do{Event: add})
	}
	return commands
}
