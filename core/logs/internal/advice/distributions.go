package advice

import (
	"strings"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/record"
)

// distribution holds the procedures of a product that manages etcd. Such a product changes members and flags by itself,
// so it would conflict with changes made through etcd's own tools. In the texts, {lost} is replaced with the lost
// servers.
type distribution struct {
	status   string // the text of the read-only check, which shows whether there is a leader
	backup   Step
	repairs  map[Repair]Step // always has Replace; has Compact only if etcdctl can't be used
	copyData string          // the instruction to copy every data directory
	recovery Step            // Text is not a sentence, only the name of the recovery procedure
}

// isManaged reports whether a distribution with its own procedures manages the cluster. kubeadm doesn't count.
func isManaged(cluster *analysis.Cluster) bool {
	_, found := distributions[cluster.Distribution()]
	return found
}

const (
	openShiftDocs = "https://docs.okd.io/latest/backup_and_restore/control_plane_backup_and_restore/"
	talosDocs     = "https://www.talos.dev/latest/advanced/"
)

var distributions = map[record.Distribution]distribution{
	record.K3s:  rancher("k3s", "k3s", "client", "https://docs.k3s.io/cli/etcd-snapshot"),
	record.RKE2: rancher("rke2", "rke2-server", "server-client", "https://docs.rke2.io/datastore/backup_restore"),
	record.Talos: {
		status: "Check the members. `talosctl -n NODES etcd status` is read-only, and shows which member is the leader.",
		backup: Step{
			Text: "Make a backup first. Run `talosctl -n NODE etcd snapshot db.snapshot` against a node whose etcd is working.",
			Link: talosDocs + "disaster-recovery/",
		},
		repairs: map[Repair]Step{
			Replace: {
				Text: "Replace {lost} with the Talos tools. `talosctl etcd remove-member` removes the member from the cluster, and the node rejoins after you reset " +
					"its EPHEMERAL partition. The reset erases the node's data.",
				Link: talosDocs + "etcd-maintenance/",
			},
			Compact: {
				Text: "Defragment, and clear the alarm. Kubernetes compacts automatically. Run `talosctl -n NODE etcd defrag` for one node at a time, " +
					"and then `talosctl -n NODE etcd alarm disarm`.",
				Link: talosDocs + "etcd-maintenance/",
			},
		},
		copyData: "Run `talosctl -n NODE cp /var/lib/etcd FOLDER` for each node.",
		recovery: Step{Text: "the Talos disaster recovery procedure, which uses `talosctl bootstrap --recover-from`", Link: talosDocs + "disaster-recovery/"},
	},
	record.OpenShift: {
		status: "Check the members. `oc rsh -n openshift-etcd POD etcdctl endpoint status -w table` is read-only, and shows which member is the leader.",
		backup: Step{
			Text: "Make a backup first. On one working control plane host, run `/usr/local/bin/cluster-backup.sh /home/core/assets/backup`.",
			Link: openShiftDocs + "backing-up-etcd.html",
		},
		repairs: map[Repair]Step{
			Replace: {
				Text: "Replace {lost} by following OpenShift's procedure. OpenShift's etcd operator adds the member back, so don't add it by hand.",
				Link: openShiftDocs + "replacing-unhealthy-etcd-member.html",
			},
		},
		copyData: "Copy `/var/lib/etcd` on each control plane host.",
		recovery: Step{Text: "OpenShift's disaster recovery procedure, which uses `cluster-restore.sh`", Link: openShiftDocs + "disaster_recovery/scenario-2-restoring-cluster-state.html"},
	},
	record.K0s: {
		status: "Check the members. `k0s etcd member-list` is read-only, and responds only on a controller that has a leader.",
		backup: Step{
			Text: "Make a backup first. Run `k0s backup --save-path FOLDER` on a working controller.",
			Link: "https://docs.k0sproject.io/stable/backup/",
		},
		repairs: map[Repair]Step{
			Replace: {
				Text: "Replace {lost} by following the k0s procedure. `k0s etcd leave --peer-address ADDRESS` removes the member from the cluster, and the controller rejoins after a reset.",
				Link: "https://docs.k0sproject.io/stable/remove_controller/",
			},
		},
		copyData: "Copy `/var/lib/k0s/etcd` on each controller.",
		recovery: Step{Text: "the k0s procedure, which uses `k0s restore`", Link: "https://docs.k0sproject.io/stable/backup/"},
	},
}

// rancher returns the procedure of k3s or RKE2, which differ only in names.
func rancher(program, service, certificate, docs string) distribution {
	fill := strings.NewReplacer("{program}", program, "{service}", service, "{server}", "/var/lib/rancher/"+program+"/server", "{certificate}", certificate).Replace
	return distribution{
		status: fill("Check the other servers, if there are any. On each server, `etcdctl --cacert {server}/tls/etcd/server-ca.crt --cert {server}/tls/etcd/{certificate}.crt " +
			"--key {server}/tls/etcd/{certificate}.key endpoint status -w table` is read-only, and shows whether that server has a leader."),
		backup: Step{
			Text: fill("Make a backup first. Run `{program} etcd-snapshot save` on a working server. On {lost}, run `systemctl stop {service}`, " +
				"and copy `{server}/db`, which also holds its snapshots, and `{server}/token`."),
			Link: docs,
		},
		repairs: map[Repair]Step{
			Replace: {
				Text: fill("Rejoin {lost}. `kubectl delete node NODE` also removes the node's etcd member. Move the `{server}/db` directory aside, and start the server with " +
					"`--server` set to another server. Without that flag, it bootstraps a new cluster."),
			},
		},
		copyData: fill("On each server, copy `{server}/db`, which also holds its snapshots, and `{server}/token`."),
		recovery: Step{Text: fill("the {program} procedure, which uses `{program} server --cluster-reset`"), Link: docs},
	}
}
