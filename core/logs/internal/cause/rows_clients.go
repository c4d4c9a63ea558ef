package cause

import "slices"

// etcdctlFailures are what etcdctl prints about an endpoint that it could not use.
var etcdctlFailures = []Message{
	{"3.0-3.4", "is unhealthy: failed to"},
	{"3.0-3.7", "Failed to get the status of endpoint"},
	{"3.0-3.6", "etcd cluster is unavailable or misconfigured"},
}

// clientFailures are what etcdctl and etcd's Go client log about a failed request. The accompanying error gives the
// reason.
var clientFailures = slices.Concat(etcdctlFailures, []Message{{"3.3-3.7", "retrying of unary invoker failed"}})

// These steps belong to several remedies.
var (
	checkEndpoints = Step{Text: "Check that the client's endpoints are correct and that etcd is running there. The endpoints must match `--advertise-client-urls`, including the scheme. If etcd isn't running, its log says why. An error about a `connect handshake` comes from an HTTP proxy. In that case, add etcd's hosts to the client's `NO_PROXY`.", Docs: "tasks/operator/how-to-check-cluster-status/", General: "Check that the client's endpoints are correct and that the server is running there."}
)

// clientRows are about requests that etcd refuses. Clients print these errors too, so the sentences don't use {member}.
var clientRows = []Row{
	{
		ID: "wrong-password", Label: "wrong password", Rank: Client,
		Messages: []Message{
			{"3.0-3.7", "authentication failed, invalid user ID or password"}, {"3.4-3.7", "invalid authentication was requested"},
			{"3.1-3.4", "invalid authentication request to user"},
		},
		Says:   "A client sent the wrong user name or password.",
		Remedy: []Step{{Text: "Correct the client's user name and password. `etcdctl` takes them as `--user NAME:PASSWORD`.", Docs: "op-guide/authentication/rbac/#using-etcdctl-to-authenticate", General: "Correct the client's user name and password."}},
	},
	{
		ID: "no-user", Label: "request without a user", Rank: Client,
		Messages: []Message{{"3.1-3.7", "etcdserver: user name is empty"}},
		Says:     "A request had no user name, although etcd required authentication.",
		Neutral:  "A request had no user name, although authentication was required.",
		Remedy:   []Step{{Text: "Configure the client to authenticate as a user. When authentication is enabled, each request needs a password, or a client certificate whose common name is a user name.", Docs: "op-guide/authentication/rbac/#using-etcdctl-to-authenticate", General: "Configure the client to authenticate as a user."}},
	},
	{
		ID: "lease-not-revoked", Label: "lease not revoked", Rank: Degraded,
		Messages: []Message{{"3.4-3.7", "failed to revoke lease"}},
		With:     []string{"invalid auth token", "revision of auth store is old"},
		Says:     "{member} could not revoke an expired lease because the auth token that the server uses for its internal requests was rejected.",
		Remedy:   []Step{{Text: "Check whether expired leases are still present. `etcdctl lease list` shows the leases. If expired leases remain, restart the member that logged the error, and upgrade to the latest patch version." + Caution, Docs: "op-guide/authentication/"}},
	},
	{
		ID: TokenSignature, Label: "wrong token signature", Rank: Client,
		Messages: []Message{{"3.2-3.4", "failed to parse jwt token"}, {"3.4-3.7", "failed to parse a JWT token"}},
		With:     []string{"verification error", "signature is invalid", "invalid signing method"},
		Says:     "A request had a JWT whose signature did not match the server's key.",
		Remedy:   []Step{{Text: "Check that all members have the same JWT key and signing method in `--auth-token`. If the key has changed, or the token came from another cluster, make the client authenticate again.", Docs: "op-guide/configuration/#auth", General: "Check that all members sign tokens with the same key."}},
	},
	{
		ID: TokenInvalid, Label: "invalid token", Rank: Client,
		Messages: []Message{{"3.0-3.7", "invalid auth token"}, {"3.4-3.7", "failed to parse a JWT token"}, {"3.4-3.7", "revision of auth store is old"}, {"3.2-3.4", "failed to parse jwt token"}},
		Says:     "A request had an expired or invalid auth token.",
		Remedy:   []Step{{Text: "Make the client authenticate again when its token is rejected. By default, tokens expire after five minutes without use (`--auth-token-ttl`), and a member forgets its tokens when it restarts.", Docs: "op-guide/configuration/#auth", General: "Make the client authenticate again when its token is rejected."}},
	},
	{
		ID: "not-authorised", Label: "request not permitted", Rank: Client,
		Messages: []Message{{"3.0-3.7", "etcdserver: permission denied"}, {"3.0-3.7", "auth: permission denied"}},
		Says:     "A user did not have permission to make a request.",
		Remedy:   []Step{{Text: "Grant the permission to one of the user's roles. `etcdctl user get` and `etcdctl role get` show the user's roles and their permissions.", Docs: "op-guide/authentication/rbac/#working-with-roles", General: "Grant the permission to one of the user's roles."}},
	},
	{
		ID: "request-too-large", Label: "request too large", Rank: Client,
		Messages: []Message{{"3.0-3.7", "etcdserver: request is too large"}, {"3.0-3.7", "too many operations in txn request"}},
		Says:     "A request was rejected because it was too large.",
		Remedy:   []Step{{Text: "Send smaller requests. By default, a request can be up to 1.5 MiB (`--max-request-bytes`) and contain up to 128 operations (`--max-txn-ops`). Higher limits can slow down other requests.", Docs: "dev-guide/limit/#request-size-limit", General: "Send smaller requests."}},
	},
	{
		ID: "message-too-large", Label: "message too large", Rank: Client,
		Messages: clientFailures,
		With:     []string{"message larger than max"},
		Says:     "A request or its response exceeded the gRPC message size limit.",
		Remedy:   []Step{{Text: "Send less data per request, and paginate range reads. The limits are etcd's `--max-request-bytes` and the client's `MaxCallSendMsgSize` and `MaxCallRecvMsgSize`.", Docs: "dev-guide/limit/#request-size-limit", General: "Send less data per request, and paginate range reads."}},
	},
	{
		ID: "revision-compacted", Label: "compacted revision", Rank: Client,
		Messages: []Message{{"3.0-3.7", "required revision has been compacted"}},
		Says:     "A request asked for a revision that etcd had already compacted.",
		Neutral:  "A request asked for a revision that had already been compacted.",
		Remedy:   []Step{{Text: "Make the client read the current state, and then watch from that revision. Kubernetes does this automatically. If clients need more history, raise `--auto-compaction-retention`.", Docs: "op-guide/maintenance/#auto-compaction", General: "Make the client read the current state, and then watch from that revision."}},
	},
	{
		ID: "future-revision", Label: "future revision", Rank: Client,
		Messages: []Message{{"3.0-3.7", "required revision is a future revision"}},
		Says:     "A request asked for a revision that the member had not yet reached.",
		Remedy:   []Step{{Text: "Compare the revisions of the members. `etcdctl endpoint status -w json` shows them. If the cluster was rolled back to a snapshot, restart the clients that remember later revisions.", Docs: "op-guide/recovery/#revision-difference"}},
	},
	{
		ID: "lease-not-found", Label: "lease not found", Rank: Client,
		Messages: []Message{{"3.0-3.7", "lease not found"}},
		Says:     "A request referred to a lease that had expired, had been revoked or had never existed.",
		Remedy:   []Step{{Text: "Make the client request a new lease. If this happens often, use a longer TTL, and check whether slow requests are delaying the keep-alives.", Docs: "learning/api/#lease-api", General: AsItIs}},
	},
	{
		ID: "client-cannot-connect", Label: "client cannot connect", Rank: Client,
		Messages: clientFailures,
		With:     []string{"connection refused", "no route to host", "no such host", "actively refused", "Error while dialing"},
		Says:     "A client could not connect to etcd.",
		Neutral:  "A client could not connect to its server.",
		Remedy:   []Step{checkEndpoints},
	},
	{
		ID: "gateway-cannot-connect", Label: "failed gRPC connection", Rank: Symptom,
		Messages: []Message{{"", "addrConn.<*>Transport failed to"}},
		Says:     "A gRPC client could not connect; the client was probably etcd's built-in HTTP gateway, which connects to its own member.",
		Neutral:  "A gRPC client could not connect.",
		Guess:    true,
		Remedy:   []Step{{Text: "Read the error and the address in the log message. The error is harmless while etcd is shutting down. Otherwise, that address must be reachable from the member's own host. With TLS, the member's certificate must also be valid as a client certificate.", Docs: "dev-guide/api_grpc_gateway/", General: "Read the error and the address in the log message."}},
	},
	{
		ID: "client-connection-closed", Label: "client connection closed", Rank: Client,
		Messages: clientFailures,
		With:     []string{"error reading server preface", "connection closed"},
		Says:     "A client connection closed immediately, probably because only one end used TLS.",
		Guess:    true,
		Remedy:   []Step{useOneScheme, presentCertificate},
	},
}
