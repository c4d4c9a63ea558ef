package cause

import "slices"

// peerHandshakes are messages about failed connections between members, in either direction.
var peerHandshakes = slices.Concat(peerFailures, []Message{{"3.5-3.7", "rejected connection on peer endpoint"}})

// clientHandshakes are messages about failed client connections, logged by the server or by the client.
var clientHandshakes = slices.Concat(clientFailures, []Message{{"3.5-3.7", "rejected connection on client endpoint"}})

// handshakes are messages about failed connections that don't say whether the other end was a member or a client.
var handshakes = []Message{
	{"3.2-3.7", "rejected connection"},
	{"", "authentication handshake failed"},
}

// ExpiredAlert is what the other end of a connection is told, even if its certificate just isn't valid yet.
const ExpiredAlert = "tls: expired certificate"

// IsAboutEarlyCertificate reports whether the row is about a certificate that isn't valid yet.
func (r *Row) IsAboutEarlyCertificate() bool { return slices.Equal(r.AlsoWith, beforeItsStart) }

// These are Go's error messages for each TLS problem, from both sides of a connection.
var (
	expired          = []string{"certificate has expired or is not yet valid", ExpiredAlert}
	beforeItsStart   = []string{" is before "} // as in "current time ... is before ..."
	unknownAuthority = []string{"certificate signed by unknown authority", "tls: unknown certificate authority"}
	wrongName        = []string{"certificate is valid for", "contain any IP SANs", "not valid for any names", "legacy Common Name", "does not match any of DNSNames"}
	wrongUsage       = []string{"incompatible key usage"}
	withoutTLS       = []string{"first record does not look like a TLS handshake", "HTTP response to HTTPS client", "malformed HTTP response", "oversized record received"}
	noCertificate    = []string{"client didn't provide a certificate", "tls: certificate required"}
	badCertificate   = []string{"tls: bad certificate", "tls: unknown certificate"}
)

// These steps belong to several remedies.
var (
	renewCertificate   = Step{Text: "Renew the certificate. `openssl x509 -noout -dates -in FILE` shows whether a certificate has expired. If none has, check the clocks. With kubeadm, run `kubeadm certs renew`. Then restart whatever uses the certificate, one member at a time." + Caution, Docs: "op-guide/security/#notes-for-tls-authentication", General: "Renew the certificate. `openssl x509 -noout -dates -in FILE` shows whether a certificate has expired. If none has, check the clocks."}
	compareClocks      = Step{Text: "Compare the clocks of the host that logged the error and of the certificate's issuer. One of them is probably wrong, so synchronise both, for example with NTP. Connections succeed once that host's clock reaches the certificate's start date, which `openssl x509 -noout -dates -in FILE` shows. If the issuer's clock was ahead, correct it before you issue a new certificate.", Docs: "op-guide/security/#notes-for-tls-authentication", General: AsItIs}
	checkAuthority     = Step{Text: "Use certificates signed by a CA that the other end trusts. Check them with `openssl verify -CAfile`. Verify peer certificates against `--peer-trusted-ca-file`, client certificates against `--trusted-ca-file`, and etcd's server certificate against the `--cacert` file that `etcdctl` uses.", Docs: "op-guide/security/#basic-setup", General: "Use certificates signed by a CA that the other end trusts."}
	allowBothUsages    = Step{Text: "Issue the certificate with both the serverAuth and clientAuth key usages. A member uses its certificates both to accept connections and to open them.", Docs: "op-guide/security/#tls-certificate-keyusage-and-extendedkeyusage", General: AsItIs}
	useOneScheme       = Step{Text: "Use the same scheme at both ends. Compare the scheme (http or https) of etcd's listen URLs with the URLs in `etcdctl member list`, in your clients and in your health probes.", Docs: "op-guide/security/#basic-setup", General: "Use the same scheme at both ends."}
	presentCertificate = Step{Text: "Give the connecting client or member a certificate. `etcdctl` takes `--cert` and `--key`, and a member takes `--peer-cert-file` and `--peer-key-file`. Health probes can use `--listen-metrics-urls` instead.", Docs: "op-guide/security/#example-2-client-to-server-authentication-with-https-client-certificates", General: "Give the connecting client or member a certificate."}
	inspectCertificate = Step{Text: "Check the certificate's dates, names, key usages and issuer. `openssl x509 -noout -text -in FILE` shows them. The end that rejected the certificate logs the exact reason.", Docs: "op-guide/security/#notes-for-tls-authentication", General: AsItIs}
	addSubjectNames    = Step{Text: "Issue a new certificate with the right subject alternative names. They must include the name or address in the URL and, for a peer certificate, the address that the member connects from.", Docs: "op-guide/security/#notes-for-tls-authentication", General: AsItIs}
)

// certificateRows are about TLS. Most problems have a row for peers, one for clients, and one for releases whose lines
// don't say which port it was. These rows come before peerRows, because their errors can mention DNS too.
var certificateRows = []Row{
	{
		ID: "peer-certificate-not-yet-valid", Label: "certificate not valid yet", Rank: Blocking, Topic: certificates, Peers: Obstructed,
		Messages: peerHandshakes,
		With:     expired,
		AlsoWith: beforeItsStart,
		Says:     "A connection to a peer port failed because a certificate was not valid yet: by the checking host's clock, it would become valid {wait} later.",
		Remedy:   []Step{compareClocks},
	},
	{
		ID: "client-certificate-not-yet-valid", Label: "certificate not valid yet", Rank: Client, Topic: certificates,
		Messages: clientHandshakes,
		With:     expired,
		AlsoWith: beforeItsStart,
		Says:     "A client connection failed because a certificate was not valid yet: by the checking host's clock, it would become valid {wait} later.",
		Remedy:   []Step{compareClocks},
	},
	{
		ID: "certificate-not-yet-valid", Label: "certificate not valid yet", Rank: Blocking, Topic: certificates, Peers: Obstructed,
		Messages: handshakes,
		With:     expired,
		AlsoWith: beforeItsStart,
		Says:     "A connection failed because a certificate was not valid yet: by the checking host's clock, it would become valid {wait} later.",
		Remedy:   []Step{compareClocks},
	},
	{
		ID: "peer-certificate-expired", Label: "expired certificate", Rank: Blocking, Topic: certificates, Peers: Obstructed,
		Messages: peerHandshakes,
		With:     expired,
		Says:     "A connection to a peer port failed because a certificate had expired or was not yet valid.",
		Remedy:   []Step{renewCertificate},
	},
	{
		ID: "client-certificate-expired", Label: "expired certificate", Rank: Client, Topic: certificates,
		Messages: clientHandshakes,
		With:     expired,
		Says:     "A client connection failed because a certificate had expired or was not yet valid.",
		Remedy:   []Step{renewCertificate},
	},
	{
		ID: "certificate-expired", Label: "expired certificate", Rank: Blocking, Topic: certificates, Peers: Obstructed,
		Messages: handshakes,
		With:     expired,
		Says:     "A connection failed because a certificate had expired or was not yet valid.",
		Remedy:   []Step{renewCertificate},
	},
	{
		ID: "peer-certificate-authority", Label: "untrusted certificate", Rank: Blocking, Topic: certificates, Peers: Obstructed,
		Messages: peerHandshakes,
		With:     unknownAuthority,
		Says:     "A connection to a peer port failed because a certificate was signed by a CA that the other end did not trust.",
		Remedy:   []Step{checkAuthority},
	},
	{
		ID: "client-certificate-authority", Label: "untrusted certificate", Rank: Client, Topic: certificates,
		Messages: clientHandshakes,
		With:     unknownAuthority,
		Says:     "A client connection failed because a certificate was signed by a CA that the other end did not trust.",
		Remedy:   []Step{checkAuthority},
	},
	{
		ID: "certificate-authority", Label: "untrusted certificate", Rank: Blocking, Topic: certificates, Peers: Obstructed,
		Messages: handshakes,
		With:     unknownAuthority,
		Says:     "A connection failed because a certificate was signed by a CA that the other end did not trust.",
		Remedy:   []Step{checkAuthority},
	},
	{
		ID: "peer-certificate-name", Label: "wrong name in certificate", Rank: Blocking, Topic: certificates, Peers: Obstructed,
		Messages: peerFailures,
		With:     wrongName,
		Says:     "{member} rejected a peer's certificate because the certificate was not valid for the name or address in the peer URL.",
		Remedy:   []Step{addSubjectNames},
	},
	{
		ID: "client-certificate-name", Label: "wrong name in certificate", Rank: Client, Topic: certificates,
		Messages: slices.Concat(clientFailures, []Message{{"", "authentication handshake failed"}}),
		With:     wrongName,
		Says:     "A client rejected a member's certificate because it was not valid for the name or address in the URL.",
		Remedy:   []Step{addSubjectNames},
	},
	{
		ID: "peer-certificate-source", Label: "wrong name in certificate", Rank: Blocking, Topic: certificates, Peers: Obstructed,
		Messages: []Message{{"3.2-3.7", "rejected connection"}},
		With:     wrongName,
		Says:     "{member} rejected a connection because the other end's certificate was not valid for the address that the connection came from.",
		Remedy:   []Step{addSubjectNames},
	},
	{
		ID: "peer-certificate-usage", Label: "wrong key usage", Rank: Blocking, Topic: certificates, Peers: Obstructed,
		Messages: peerHandshakes,
		With:     wrongUsage,
		Says:     "A connection to a peer port failed because a certificate had the wrong key usage.",
		Remedy:   []Step{allowBothUsages},
	},
	{
		ID: "client-certificate-usage", Label: "wrong key usage", Rank: Client, Topic: certificates,
		Messages: clientHandshakes,
		With:     wrongUsage,
		Says:     "A client connection failed because a certificate had the wrong key usage.",
		Remedy:   []Step{allowBothUsages},
	},
	{
		ID: "certificate-usage", Label: "wrong key usage", Rank: Blocking, Topic: certificates, Peers: Obstructed,
		Messages: handshakes,
		With:     wrongUsage,
		Says:     "A connection failed because a certificate had the wrong key usage.",
		Remedy:   []Step{allowBothUsages},
	},
	{
		ID: "peer-without-tls", Label: "TLS at one end only", Rank: Blocking, Topic: certificates, Peers: Obstructed,
		Messages: peerHandshakes,
		With:     withoutTLS,
		Says:     "A connection to a peer port failed because only one end used TLS.",
		Remedy:   []Step{useOneScheme},
	},
	{
		ID: "client-without-tls", Label: "TLS at one end only", Rank: Client, Topic: certificates,
		Messages: clientHandshakes,
		With:     withoutTLS,
		Says:     "A client connection failed because only one end used TLS.",
		Remedy:   []Step{useOneScheme},
	},
	{
		ID: "connection-without-tls", Label: "TLS at one end only", Rank: Client, Topic: certificates,
		Messages: handshakes,
		With:     withoutTLS,
		Says:     "A connection failed because only one end used TLS.",
		Remedy:   []Step{useOneScheme},
	},
	{
		ID: "peer-certificate-missing", Label: "no certificate presented", Rank: Blocking, Topic: certificates, Peers: Obstructed,
		Messages: peerHandshakes,
		With:     noCertificate,
		Says:     "A connection to a peer port failed because the connecting side presented no certificate.",
		Remedy:   []Step{presentCertificate},
	},
	{
		ID: "client-certificate-missing", Label: "no certificate presented", Rank: Client, Topic: certificates,
		Messages: clientHandshakes,
		With:     noCertificate,
		Says:     "A client connection failed because the connecting side presented no certificate.",
		Remedy:   []Step{presentCertificate},
	},
	{
		ID: "certificate-missing", Label: "no certificate presented", Rank: Client, Topic: certificates,
		Messages: handshakes,
		With:     noCertificate,
		Says:     "A connection failed because the connecting side presented no certificate.",
		Remedy:   []Step{presentCertificate},
	},
	{
		ID: "peer-certificate-refused", Label: "certificate rejected", Rank: Blocking, Topic: certificates, Peers: Obstructed,
		Messages: peerHandshakes,
		With:     badCertificate,
		Says:     "A connection to a peer port failed because one end rejected the other's certificate.",
		Remedy:   []Step{inspectCertificate},
	},
	{
		ID: "client-certificate-refused", Label: "certificate rejected", Rank: Client, Topic: certificates,
		Messages: clientHandshakes,
		With:     badCertificate,
		Says:     "A client connection failed because one end rejected the other's certificate.",
		Remedy:   []Step{inspectCertificate},
	},
	{
		ID: "certificate-refused", Label: "certificate rejected", Rank: Degraded, Topic: certificates,
		Messages: handshakes,
		With:     badCertificate,
		Says:     "A connection failed because one end rejected the other's certificate.",
		Remedy:   []Step{inspectCertificate},
	},
	{
		ID: "certificate-not-allowed", Label: "certificate not allowed", Rank: Blocking, Topic: certificates, Peers: Obstructed,
		Messages: []Message{{"3.2-3.7", "rejected connection"}},
		With:     []string{"client certificate authentication failed", "CommonName authentication failed", "certificate serial"},
		Says:     "{member} rejected a certificate that had been revoked or whose name was not on the allowed list.",
		Remedy:   []Step{{Text: "Compare the certificate with the settings that restrict who may connect. These settings are `--peer-cert-allowed-cn`, the flags that end in `-allowed-hostname`, and those that end in `-crl-file`.", Docs: "op-guide/configuration/#security", General: "Compare the certificate with the settings that restrict who may connect."}},
	},
	{
		ID: "tls-settings-differ", Label: "TLS settings differ", Rank: Client, Topic: certificates,
		Messages: []Message{{"3.2-3.7", "rejected connection"}},
		With:     []string{"tls: no cipher suite supported", "unsupported versions", "unsupported SSLv2", "protocol version not supported"},
		Says:     "{member} rejected a connection because the two ends had no TLS version or cipher suite in common.",
		Remedy:   []Step{{Text: "Compare `--tls-min-version` and `--cipher-suites` with what the other end offers. The log message shows the remote address, which may just be a scanner.", Docs: "op-guide/configuration/#security", General: "Compare the TLS versions and cipher suites of the two ends. The log message shows the remote address, which may just be a scanner."}},
	},
	{
		ID: "handshake-abandoned", Label: "unfinished TLS handshake", Rank: Symptom,
		Messages: []Message{{"3.2-3.7", "rejected connection"}},
		With:     []string{"EOF", "connection reset by peer", "i/o timeout", "broken pipe"},
		Says:     "A connection to {member} closed before the TLS handshake finished: either a probe was testing whether the port was open, or a client or peer gave up.",
		Remedy:   []Step{{Text: "Check the remote address in the log message. If the address belongs to a load balancer or a TCP probe, the warning is harmless, and you can avoid it by probing /health over HTTP instead. If the address belongs to a client or a member, read that client's or member's log.", Docs: "op-guide/monitoring/#health-check", General: "Check the remote address in the log message. If the address belongs to a load balancer or a TCP probe, the warning is harmless. If the address belongs to a client or a member, read that client's or member's log."}},
	},
}
