package draw

import (
	"fmt"

	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/ui"
)

// logCommands are the shell commands that save etcd's logs, for each way of running it.
var logCommands = []struct {
	where   say.Text
	command string
}{
	{"systemd", `journalctl -u etcd --since "1 hour ago" > etcd-1.txt`},
	{"Kubernetes", "kubectl logs -n kube-system etcd-host1 > etcd-1.txt"},
	{"Kubernetes, before the last restart", "kubectl logs -n kube-system --previous etcd-host1 > etcd-1-before.txt"},
	{"Docker", "docker logs etcd > etcd-1.txt 2>&1"},
}

// OpenDialog explains how to open the logs of a real cluster.
func OpenDialog(b *ui.Builder, m *app.Model) {
	b.AddGroup("card", nil, func() {
		b.DialogHeader("What happened in your etcd cluster?", "Drop the logs of its members anywhere on this page, or paste them. One log is often enough; several explain more. This browser reads them, and nothing leaves it.")
		row := b.Add("card", "logs.ways", "div", "class", "beside")
		b.ActionButton(row, m, action.OpenFile, "Choose the logs …")
		if a, _ := m.Dispatcher.ByID(action.ReopenLogs); a.Enabled() {
			b.ActionButton(row, m, a.ID, "")
		}
		b.Text("card", "logs.how", "h3", "How to get them, from a few minutes before the trouble")
		for i, w := range logCommands {
			key := fmt.Sprintf("logs.way.%d", i)
			b.Text("card", key, "p", w.where, "class", "hint")
			b.Text("card", key+".command", "code", w.command, "class", "line")
		}
		b.DialogFooter("")
	})
}
