package cause

// probes are the messages about a connection to a peer that failed. Their error says why.
var probes = []Message{{"3.4-3.7", "prober detected unhealthy status"}, {"3.0-3.4", "health check for peer <peer> could not connect"}}

// peerRows are about the connections between members.
var peerRows = []Row{
	{
		ID: "peer-name-not-found", Rank: Blocking,
		Messages: probes, With: []string{"no such host"},
		Says:   "{member} could not reach {peer}, because DNS did not resolve the name.",
		Remedy: []Step{{"Check DNS from the host of {member}. Under Kubernetes, also check the headless service.", "op-guide/clustering/"}},
	},
}
