package cause

import "slices"

// These steps belong to several remedies.
var (
	checkCertificateFiles = Step{Text: "Check the files of `--cert-file`, `--key-file`, `--trusted-ca-file` and their `--peer-` forms. Each must exist where etcd runs, be in PEM format, and fit its key or certificate. An https URL needs both.", Docs: "op-guide/security/#basic-setup", General: "Check the files of the certificates and keys. Each must exist, be in PEM format, and fit its key or certificate."}
)

// settingRows are about flags and releases with which etcd refuses to start.
var settingRows = []Row{
	{
		ID: "flag-and-variable", Label: "setting given twice", Rank: Fatal,
		Messages: []Message{{"3.4-3.7", "conflicting environment variable"}},
		Says:     "{member} could not start, because a setting was given both as a flag and as an environment variable.",
		Remedy:   []Step{{Text: "Give each setting only once. Under systemd, etcd reads the `ETCD_` variables of an EnvironmentFile by itself, so drop the flags that repeat them.", Docs: "op-guide/configuration/", General: "Give each setting only once."}},
	},
	{
		ID: "advertised-url-mismatch", Label: "peer URL mismatch", Rank: Fatal,
		Messages: []Message{
			{"3.3-3.7", "--initial-advertise-peer-urls has <*> but missing from"}, {"3.3-3.7", "--initial-cluster has <*> but missing from"},
			{"3.3-3.7", "failed to resolve <*> to match --initial-cluster"}, {"3.0-3.2", "--initial-cluster must include"},
		},
		Says:    "{member} could not start, because `--initial-advertise-peer-urls` did not match the member's entry in `--initial-cluster`.",
		Neutral: "{member} could not start, because the advertised peer URL did not match the member's entry in the initial cluster.",
		Remedy:  []Step{{Text: "Use the same URL in both flags. Scheme, host and port must agree, and a host name must resolve on this host.", Docs: "op-guide/clustering/#error-cases"}},
	},
	{
		ID: "name-not-in-cluster", Label: "name not in cluster", Rank: Fatal,
		Messages: []Message{{"3.0-3.7", "couldn't find local name"}},
		Says:     "{member} could not start, because `--initial-cluster` had no entry for the value of `--name`.",
		Neutral:  "{member} could not start, because the initial cluster had no entry for the member's name.",
		Remedy:   []Step{{Text: "Make `--name` match one entry of `--initial-cluster`. Each entry has the form NAME=PEER-URL.", Docs: "op-guide/clustering/#error-cases"}},
	},
	{
		ID: "initial-cluster-invalid", Label: "invalid initial cluster", Rank: Fatal,
		Messages: []Message{
			{"3.0-3.7", "error setting up initial cluster"}, {"3.0-3.7", "initial cluster <*> has duplicate url"},
			{"3.0-3.7", "member exists with identical ID"}, {"3.0-3.7", "initial cluster unset"},
		},
		Says:   "{member} could not start, because the initial cluster was missing or not valid.",
		Remedy: []Step{{Text: "Correct `--initial-cluster`. It lists every member once as NAME=SCHEME://HOST:PORT, with commas and no spaces. No two members may have the same URL.", Docs: "op-guide/clustering/#static"}},
	},
	{
		ID: "listen-on-name", Label: "invalid listen URL", Rank: Fatal,
		Messages: []Message{{"3.0-3.7", "expected IP in URL for binding"}},
		Says:     "{member} could not start, because a URL to listen on had no IP address.",
		Remedy:   []Step{{Text: "Listen on an IP address. Host names belong only in the advertised URLs and in `--initial-cluster`.", Docs: "op-guide/configuration/#member", General: "Listen on an IP address."}},
	},
	{
		ID: "client-url-not-advertised", Label: "no advertised client URL", Rank: Fatal,
		Messages: []Message{{"3.0-3.7", "--advertise-client-urls is required when"}},
		Says:     "{member} could not start, because `--listen-client-urls` was set without `--advertise-client-urls`.",
		Neutral:  "{member} could not start, because no client URL was advertised.",
		Remedy:   []Step{{Text: "Set `--advertise-client-urls`. It is the URL at which clients reach this member.", Docs: "op-guide/configuration/#clustering"}},
	},
	{
		ID: "timeouts-invalid", Label: "invalid election timeout", Rank: Fatal,
		Messages: []Message{{"3.0-3.7", "--election-timeout[<*>ms] should be at least"}, {"3.0-3.7", "--election-timeout[<*>ms] is too long"}},
		Says:     "{member} could not start, because the election timeout was out of range.",
		Remedy:   []Step{{Text: "Correct `--election-timeout`. It must be at least five times `--heartbeat-interval` and at most 50000 ms, and should be the same on all members.", Docs: "tuning/#time-parameters"}},
	},
	{
		ID: "flags-invalid", Label: "invalid setting", Rank: Fatal,
		Messages: []Message{
			{"3.4-3.7", "failed to verify flags"}, {"3.0-3.4", "error verifying flags"}, {"", "flag provided but not defined"},
			{"", "invalid value <*> for flag -"}, {"", "flag needs an argument"}, {"3.3-3.7", "error parsing CompactionRetention"},
		},
		Says:   "{member} could not start because of an invalid setting.",
		Remedy: []Step{{Text: "Correct the setting that the error names. Compare it with `etcd --help` of this release, because releases drop and rename flags.", Docs: "op-guide/configuration/", General: "Correct the setting that the error names."}},
	},
	{
		ID: "data-folder-invalid", Label: "invalid data folder", Rank: Fatal,
		Messages: []Message{{"3.0-3.7", "invalid datadir"}},
		Says:     "{member} could not start, because the data folder held the data of both a member and a proxy.",
		Remedy:   []Step{{Text: "Move the `proxy` folder out of the data folder, if this is a member. Keep the `member` folder as it is.", Docs: "op-guide/configuration/#member"}},
	},
	{
		ID: "unsupported-architecture", Label: "unsupported architecture", Rank: Fatal,
		Messages: []Message{
			{"3.0-3.4", "etcd on unsupported platform without"}, {"3.6-3.7", "unsupported architecture since ETCD_UNSUPPORTED_ARCH is not set"},
		},
		Says:    "This release of etcd refused to start on the architecture of the processor.",
		Neutral: "This release refused to start on the architecture of the processor.",
		Remedy:  []Step{{Text: "Use a release that supports the architecture. To run this one at your own risk, set `ETCD_UNSUPPORTED_ARCH` to the name in the error.", Docs: "op-guide/supported-platform/", General: "Use a release that supports the architecture."}},
	},
	{
		ID: "downgrade-refused", Label: "data of a newer release", Rank: Fatal,
		Messages: []Message{
			{"3.5-3.7", "invalid downgrade; server version is"}, {"3.0-3.3", "cluster cannot be downgraded"},
			{"3.6-3.7", "version <*> is not supported"},
		},
		Says:    "{member} could not use the data, because it belonged to a newer release of etcd.",
		Neutral: "{member} could not use the data, because it belonged to a newer release.",
		Remedy:  []Step{{Text: "Start the newer release again. Going back takes the downgrade procedure, one minor release at a time." + Caution, Docs: "downgrades/downgrading-etcd/", General: "Start the newer release again." + Caution}},
	},
	{
		ID: "release-mismatch", Label: "incompatible releases", Rank: Blocking, Peers: Obstructed,
		Messages: []Message{
			{"3.0-3.7", "incompatible with current running cluster"}, {"3.4-3.7", "cluster version of remote member is not compatible"},
			{"3.0-3.4", "the running cluster version(<*>) is"}, {"3.4-3.5", "failed to check version compatibility"},
			{"3.0-3.4", "request version incompatibility"}, {"3.0-3.7", "server version incompatib"},
		},
		Says:    "{member} and the rest of the cluster probably ran releases of etcd that do not work together.",
		Neutral: "{member} and the rest of the cluster probably ran releases that do not work together.",
		Guess:   true,
		Remedy:  []Step{{Text: "Run the cluster's minor release on every member. `etcdctl endpoint status --cluster` shows the releases. Upgrade by one minor release at a time.", Docs: "upgrades/upgrading-etcd/"}},
	},
	{
		ID: "release-too-old", Label: "release too old", Rank: Symptom,
		Messages: []Message{{"", "etcd] <*> | "}},
		Says:     "The lines are from a release before etcd 2, with another implementation of Raft, so this report cannot explain them.",
		Neutral:  "Some lines are from another implementation of Raft, so this report cannot explain them.",
		Remedy:   []Step{{Text: "Move the keys to a supported release. Until then, check the disks, their free space and the network of all members.", Docs: "op-guide/versioning/"}},
	},
	{
		ID: "v2-data", Label: "leftover v2 data", Rank: Fatal,
		Messages: []Message{
			{"3.5-3.6", "detected disallowed custom content in v2store"}, {"3.5-3.6", "illegal v2store content"},
			{"3.6", "detected disallowed v2 WAL"},
		},
		Says: "{member} could not start, because the data still had content of the v2 API.",
		Remedy: []Step{
			{Text: "Go back to 3.5.32 or a later 3.5, and find the v2 content. Copy the data folder first. While the member is stopped, `etcdutl check v2store --data-dir FOLDER` says whether it is in the store or in the write-ahead log. Older releases of that tool don't read the log.", Docs: "upgrades/upgrade_3_6/"},
			{Text: "Flush the write-ahead log, if the content is only there. Start each member once with `--snapshot-count=1` and without `--enable-v2`, check again, and then upgrade. If the store has v2 keys, the upgrade guide says how to migrate them.", Docs: "upgrades/upgrade_3_6/"},
		},
	},
	{
		ID: "certificate-file-missing", Label: "missing certificate file", Rank: Fatal,
		Messages: slices.Concat(startFailures, []Message{{"", "open <*>: no such file"}}),
		With:     []string{".pem: no such file", ".crt: no such file", ".key: no such file"},
		Says:     "{member} could not start, because a certificate or key file did not exist.",
		Remedy:   []Step{checkCertificateFiles},
	},
	{
		ID: "certificate-file-invalid", Label: "invalid certificate file", Rank: Fatal,
		Messages: slices.Concat(startFailures, []Message{{"", "tls: failed to find"}, {"", "tls: private key"}}),
		With:     []string{"tls: private key", "tls: failed to find", "tls: failed to parse private key", "tls: found a certificate rather than a key"},
		Says:     "{member} could not use a certificate or key file.",
		Remedy:   []Step{checkCertificateFiles},
	},
	{
		ID: "certificate-not-set", Label: "no certificate set", Rank: Fatal,
		Messages: []Message{
			{"3.0-3.7", "cannot listen on TLS for"}, {"3.0-3.7", "KeyFile and CertFile must both be present"},
			{"3.0-3.7", "TLS key/cert (--cert-file, --key-file) must be provided"},
		},
		Says:   "{member} could not start, because TLS was asked for without a certificate and its key.",
		Remedy: []Step{checkCertificateFiles},
	},
	{
		ID: "certificate-unused", Label: "TLS settings unused", Rank: Symptom,
		Messages: []Message{{"3.4-3.7", "scheme is HTTP"}, {"3.0-3.4", "The scheme of <*> is HTTP while"}},
		Says:     "{member} did not use its TLS settings for a URL, because that began with http.",
		Remedy:   []Step{{Text: "Write https in the URLs that should use TLS. The warning is harmless for a URL that is meant to be plain, such as one on localhost.", Docs: "op-guide/security/#basic-setup", General: AsItIs}},
	},
	{
		ID: "path-invalid", Label: "invalid path", Rank: Fatal, Topic: files,
		Messages: slices.Concat(startFailures, []Message{
			{"3.4-3.7", "failed to list data directory"}, {"3.0-3.7", "cannot access data directory"}, {"3.0-3.4", "error listing data dir"},
		}),
		With:   []string{"no such file or directory", "not a directory", "is a directory"},
		Says:   "{member} could not start, because a file or folder was missing or of the wrong kind.",
		Remedy: []Step{{Text: "Check the path in the error. Compare it with `--data-dir`, `--wal-dir` and the flags for certificates. In a container, it must be mounted.", Docs: "op-guide/configuration/#member", General: "Check the path in the error."}},
	},
}
