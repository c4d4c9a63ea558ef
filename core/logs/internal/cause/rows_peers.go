package cause

import "slices"

// peerFailures are messages about a failed connection to a peer. The accompanying error gives the reason.
var peerFailures = []Message{
	{"3.4-3.7", "prober detected unhealthy status"},
	{"3.1-3.4", "health check for peer <peer> could not connect"},
	{"3.4-3.7", "failed to reach the peer URL"},
	{"3.0-3.4", "failed to reach the peerURL(<*>) of member <peer> ("},
	{"3.4-3.7", "failed to get version"},
	{"3.0-3.4", "cannot get the version of member <peer> ("},
	{"3.4-3.7", "peer became inactive"},
	{"3.4-3.7", "failed to dial <peer> on stream"},
	{"3.2-3.7", "failed to write <peer> on "},
	{"3.4-3.7", "failed to get cluster response"},
	{"3.0-3.4", "could not get cluster response from"},
	{"3.2-3.4", "ROUND_TRIPPER_"}, // At the end of the prober's line, so it matches even if a user pasted only the error.
}

// peerLosses adds the messages about a connection that was established and then broke.
var peerLosses = slices.Concat(peerFailures, []Message{
	{"3.4-3.7", "lost TCP streaming connection with remote peer"},
	{"3.4-3.7", "failed to read <peer> on stream"},
})

// These steps belong to several remedies.
var (
	checkDNS     = Step{Text: "Check DNS from the host of {member}. On Kubernetes, a pod's DNS name resolves only while the pod exists, and the headless service needs `publishNotReadyAddresses: true`.", Docs: "op-guide/kubernetes/", General: AsItIs}
	checkNetwork = Step{Text: "Check the host of {peer} and the network to it. The peer port, usually 2380, must be open in both directions in your firewalls, security groups and network policies.", Docs: "op-guide/failures/#network-partition", General: "Check the host of {peer} and the network to it. The peer port must be open in both directions in your firewalls, security groups and network policies."}
)

// peerRows are about the connections between members.
var peerRows = []Row{
	{
		ID: "peer-name-not-found", Label: "peer name not resolved", Rank: Blocking, Topic: names, Peers: Obstructed,
		Messages: peerFailures,
		With:     []string{"no such host", "server misbehaving", "lookup "},
		Unless:   []string{"does not match any of DNSNames", "operation was canceled"},
		Says:     "{member} could not reach {peer} because the DNS lookup failed.",
		Remedy:   []Step{checkDNS},
	},
	{
		ID: "url-not-resolved", Label: "peer URL not resolved", Rank: Blocking, Topic: names, Peers: Obstructed,
		Messages: []Message{{"3.4-3.7", "failed to resolve URL Host"}, {"3.1-3.3", "failed resolving host"}, {"3.0-3.3", "could not resolve host"}},
		Says:     "{member} could not resolve the host name in a peer URL.",
		Remedy:   []Step{checkDNS},
	},
	{
		ID: PeerRefused, Label: "connection refused", Rank: Degraded, Peers: Silent,
		Messages: peerFailures,
		With:     []string{"connection refused", "actively refused"},
		Says:     "{member} could not reach {peer}: the connection was refused, so etcd was probably not listening at that address.",
		Neutral:  "{member} could not reach {peer}: the connection was refused, so probably nothing was listening at that address.",
		Guess:    true,
		Remedy:   []Step{{Text: "Check that etcd is running on {peer}. If it isn't, that member's log says why. If it is, compare the member's `--listen-peer-urls` with its peer URL in `etcdctl member list`." + Caution, Docs: "op-guide/failures/#minor-followers-failure", General: "Check that {peer} is running. If it isn't, that member's log says why." + Caution}},
	},
	{
		ID: "peer-no-route", Label: "no route to peer", Rank: Degraded, Peers: Silent,
		Messages: peerLosses,
		With:     []string{"no route to host", "network is unreachable", "host is down"},
		Says:     "{member} had no route to {peer}: a host was down, or the network or a firewall blocked the connection.",
		Remedy:   []Step{checkNetwork},
	},
	{
		ID: "peer-timed-out", Label: "peer timed out", Rank: Degraded, Peers: Silent,
		Messages: peerLosses,
		With:     []string{"i/o timeout", "timed out", "deadline exceeded", "Client.Timeout", "handshake timeout"},
		Says:     "{member} timed out waiting for {peer}: a host was down or overloaded, or the network dropped packets.",
		Remedy:   []Step{checkNetwork},
	},
	{
		ID: ClockDrift, Label: "clocks differ", Rank: Degraded,
		Messages: []Message{{"3.4-3.7", "prober found high clock drift"}, {"3.0-3.4", "the clock difference against peer <peer> is too high [<took> >"}},
		Says:     "{member} measured a clock difference of {took} relative to {peer}.",
		Remedy:   []Step{{Text: "Synchronise the clocks with NTP (`chronyc tracking`, `timedatectl`). The log doesn't show which clock is wrong, and a very slow response from a peer can cause the same warning. Raft does not depend on the clocks, but certificates and tokens do.", General: AsItIs}},
	},
}
