package cause

import "slices"

// These steps belong to several remedies.
var (
	checkCertificateFiles = Step{"Check the files of --cert-file, --key-file, --trusted-ca-file and their --peer- forms. Each must exist where etcd runs, be in PEM format, and fit its key or certificate. An https URL needs both.", "op-guide/security/#basic-setup"}
)

// settingRows are about flags and releases with which etcd refuses to start.
var settingRows = []Row{
	{
		ID: "flag-and-variable", Rank: Fatal,
		Messages: []Message{{"3.4-3.7", "conflicting environment variable"}},
		Says:     "{member} could not start, because a setting was given both as a flag and as an environment variable.",
		Remedy:   []Step{{"Give each setting only once. Under systemd, etcd reads the ETCD_ variables of an EnvironmentFile by itself, so drop the flags that repeat them.", "op-guide/configuration/"}},
	},
	{
		ID: "advertised-url-mismatch", Rank: Fatal,
		Messages: []Message{
			{"3.3-3.7", "--initial-advertise-peer-urls has <*> but missing from"}, {"3.3-3.7", "--initial-cluster has <*> but missing from"},
			{"3.3-3.7", "failed to resolve <*> to match --initial-cluster"}, {"3.0-3.2", "--initial-cluster must include"},
		},
		Says:   "{member} could not start, because --initial-advertise-peer-urls did not match the member's entry in --initial-cluster.",
		Remedy: []Step{{"Use the same URL in both flags. Scheme, host and port must agree, and a host name must resolve on this host.", "op-guide/clustering/#error-cases"}},
	},
	{
		ID: "name-not-in-cluster", Rank: Fatal,
		Messages: []Message{{"3.0-3.7", "couldn't find local name"}},
		Says:     "{member} could not start, because --initial-cluster had no entry for the value of --name.",
		Remedy:   []Step{{"Make --name match one entry of --initial-cluster. Each entry has the form NAME=PEER-URL.", "op-guide/clustering/#error-cases"}},
	},
	{
		ID: "initial-cluster-invalid", Rank: Fatal,
		Messages: []Message{
			{"3.0-3.7", "error setting up initial cluster"}, {"3.0-3.7", "initial cluster <*> has duplicate url"},
			{"3.0-3.7", "member exists with identical ID"}, {"3.0-3.7", "initial cluster unset"},
		},
		Says:   "{member} could not start, because the initial cluster was missing or not valid.",
		Remedy: []Step{{"Correct --initial-cluster. It lists every member once as NAME=SCHEME://HOST:PORT, with commas and no spaces. No two members may have the same URL.", "op-guide/clustering/#static"}},
	},
	{
		ID: "listen-on-name", Rank: Fatal,
		Messages: []Message{{"3.0-3.7", "expected IP in URL for binding"}},
		Says:     "{member} could not start, because a URL to listen on had no IP address.",
		Remedy:   []Step{{"Listen on an IP address. Host names belong only in the advertised URLs and in --initial-cluster.", "op-guide/configuration/#member"}},
	},
	{
		ID: "client-url-not-advertised", Rank: Fatal,
		Messages: []Message{{"3.0-3.7", "--advertise-client-urls is required when"}},
		Says:     "{member} could not start, because --listen-client-urls was set without --advertise-client-urls.",
		Remedy:   []Step{{"Set --advertise-client-urls. It is the URL at which clients reach this member.", "op-guide/configuration/#clustering"}},
	},
	{
		ID: "timeouts-invalid", Rank: Fatal,
		Messages: []Message{{"3.0-3.7", "--election-timeout[<*>ms] should be at least"}, {"3.0-3.7", "--election-timeout[<*>ms] is too long"}},
		Says:     "{member} could not start, because the election timeout was out of range.",
		Remedy:   []Step{{"Correct --election-timeout. It must be at least five times --heartbeat-interval and at most 50000 ms, and should be the same on all members.", "tuning/#time-parameters"}},
	},
	{
		ID: "flags-invalid", Rank: Fatal,
		Messages: []Message{
			{"3.4-3.7", "failed to verify flags"}, {"3.0-3.4", "error verifying flags"}, {"", "flag provided but not defined"},
			{"", "invalid value <*> for flag -"}, {"", "flag needs an argument"}, {"3.3-3.7", "error parsing CompactionRetention"},
		},
		Says:   "{member} could not start because of an invalid setting.",
		Remedy: []Step{{"Correct the setting that the error names. Compare it with etcd --help of this release, because releases drop and rename flags.", "op-guide/configuration/"}},
	},
	{
		ID: "data-folder-invalid", Rank: Fatal,
		Messages: []Message{{"3.0-3.7", "invalid datadir"}},
		Says:     "{member} could not start, because the data folder held the data of both a member and a proxy.",
		Remedy:   []Step{{"Move the folder proxy out of the data folder, if this is a member. Keep the folder member as it is.", "op-guide/configuration/#member"}},
	},
	{
		ID: "unsupported-architecture", Rank: Fatal,
		Messages: []Message{
			{"3.0-3.4", "etcd on unsupported platform without"}, {"3.6-3.7", "unsupported architecture since ETCD_UNSUPPORTED_ARCH is not set"},
		},
		Says:   "This release of etcd refused to start on the architecture of the processor.",
		Remedy: []Step{{"Use a release that supports the architecture. To run this one at your own risk, set ETCD_UNSUPPORTED_ARCH to the name in the error.", "op-guide/supported-platform/"}},
	},
	{
		ID: "downgrade-refused", Rank: Fatal,
		Messages: []Message{
			{"3.5-3.7", "invalid downgrade; server version is"}, {"3.0-3.3", "cluster cannot be downgraded"},
			{"3.6-3.7", "version <*> is not supported"},
		},
		Says:   "{member} could not use the data, because it belonged to a newer release of etcd.",
		Remedy: []Step{{"Start the newer release again. Going back takes the downgrade procedure, one minor release at a time.", "downgrades/downgrading-etcd/"}},
	},
	{
		ID: "release-mismatch", Rank: Blocking, Peers: Obstructed,
		Messages: []Message{
			{"3.0-3.7", "incompatible with current running cluster"}, {"3.4-3.7", "cluster version of remote member is not compatible"},
			{"3.0-3.4", "the running cluster version(<*>) is"}, {"3.4-3.5", "failed to check version compatibility"},
			{"3.0-3.4", "request version incompatibility"}, {"3.0-3.7", "server version incompatib"},
		},
		Says:   "{member} and the rest of the cluster probably ran releases of etcd that do not work together.",
		Remedy: []Step{{"Run the cluster's minor release on every member. etcdctl endpoint status --cluster shows the releases. Upgrade by one minor release at a time.", "upgrades/upgrading-etcd/"}},
	},
	{
		ID: "release-too-old", Rank: Symptom,
		Messages: []Message{{"", "etcd] <*> | "}},
		Says:     "The lines are from a release before etcd 2, with another implementation of Raft, so this report cannot explain them.",
		Remedy:   []Step{{"Move the keys to a supported release. Until then, check the disks, their free space and the network of all members.", "op-guide/versioning/"}},
	},
	{
		ID: "v2-data", Rank: Fatal,
		Messages: []Message{
			{"3.5-3.6", "detected disallowed custom content in v2store"}, {"3.5-3.6", "illegal v2store content"},
			{"3.6", "detected disallowed v2 WAL"},
		},
		Says: "{member} could not start, because the data still had content of the v2 API.",
		Remedy: []Step{
			backUp,
			{"Go back to 3.5, and deal with the v2 keys there. etcdutl check v2store finds them. Move what you need to the v3 API, and delete the rest before you upgrade.", "upgrades/upgrade_3_6/"},
		},
	},
	{
		ID: "certificate-file-missing", Rank: Fatal,
		Messages: slices.Concat(startFailures, []Message{{"", "open <*>: no such file"}}),
		With:     []string{".pem: no such file", ".crt: no such file", ".key: no such file"},
		Says:     "{member} could not start, because a certificate or key file did not exist.",
		Remedy:   []Step{checkCertificateFiles},
	},
	{
		ID: "certificate-file-invalid", Rank: Fatal,
		Messages: slices.Concat(startFailures, []Message{{"", "tls: failed to find"}, {"", "tls: private key"}}),
		With:     []string{"tls: private key", "tls: failed to find", "tls: failed to parse private key", "tls: found a certificate rather than a key"},
		Says:     "{member} could not use a certificate or key file.",
		Remedy:   []Step{checkCertificateFiles},
	},
	{
		ID: "certificate-not-set", Rank: Fatal,
		Messages: []Message{
			{"3.0-3.7", "cannot listen on TLS for"}, {"3.0-3.7", "KeyFile and CertFile must both be present"},
			{"3.0-3.7", "TLS key/cert (--cert-file, --key-file) must be provided"},
		},
		Says:   "{member} could not start, because TLS was asked for without a certificate and its key.",
		Remedy: []Step{checkCertificateFiles},
	},
	{
		ID: "certificate-unused", Rank: Symptom,
		Messages: []Message{{"3.4-3.7", "scheme is HTTP"}, {"3.0-3.4", "The scheme of <*> is HTTP while"}},
		Says:     "{member} did not use its TLS settings for a URL, because that began with http.",
		Remedy:   []Step{{"Write https in the URLs that should use TLS. The warning is harmless for a URL that is meant to be plain, such as one on localhost.", "op-guide/security/#basic-setup"}},
	},
	{
		ID: "path-invalid", Rank: Fatal, Topic: files,
		Messages: slices.Concat(startFailures, []Message{
			{"3.4-3.7", "failed to list data directory"}, {"3.0-3.7", "cannot access data directory"}, {"3.0-3.4", "error listing data dir"},
		}),
		With:   []string{"no such file or directory", "not a directory", "is a directory"},
		Says:   "{member} could not start, because a file or folder was missing or of the wrong kind.",
		Remedy: []Step{{"Check the path in the error. Compare it with --data-dir, --wal-dir and the flags for certificates. In a container, it must be mounted.", "op-guide/configuration/#member"}},
	},
}
