package cause

import "slices"

// These steps belong to several remedies.
var (
	checkCertificateFiles = Step{Text: "Check the files in `--cert-file`, `--key-file`, `--trusted-ca-file` and their `--peer-` variants. Each file must exist where etcd runs and be in PEM format, and each certificate must match its key. An https URL needs both a certificate and a key.", Docs: "op-guide/security/#basic-setup", General: "Check the certificate and key files. Each file must exist and be in PEM format, and each certificate must match its key."}
)

// settingRows are about flags and releases with which etcd refuses to start.
var settingRows = []Row{
	{
		ID: "flag-and-variable", Label: "setting given twice", Rank: Fatal,
		Messages: []Message{{"3.4-3.7", "conflicting environment variable"}},
		Says:     "{member} could not start because a setting was given both as a flag and as an environment variable.",
		Remedy:   []Step{{Text: "Specify each setting only once. Under systemd, etcd picks up the `ETCD_` variables from an `EnvironmentFile` automatically, so remove the flags that repeat them.", Docs: "op-guide/configuration/", General: "Specify each setting only once."}},
	},
	{
		ID: "advertised-url-mismatch", Label: "peer URL mismatch", Rank: Fatal,
		Messages: []Message{
			{"3.3-3.7", "--initial-advertise-peer-urls has <*> but missing from"}, {"3.3-3.7", "--initial-cluster has <*> but missing from"},
			{"3.3-3.7", "failed to resolve <*> to match --initial-cluster"}, {"3.0-3.2", "--initial-cluster must include"},
		},
		Says:    "{member} could not start because `--initial-advertise-peer-urls` did not match the member's entry in `--initial-cluster`.",
		Neutral: "{member} could not start because the advertised peer URL did not match the member's entry in the initial cluster.",
		Remedy:  []Step{{Text: "Use the same URL in both flags. The scheme, host and port must match, and any host name must resolve on this host.", Docs: "op-guide/clustering/#error-cases"}},
	},
	{
		ID: "name-not-in-cluster", Label: "name not in cluster", Rank: Fatal,
		Messages: []Message{{"3.0-3.7", "couldn't find local name"}},
		Says:     "{member} could not start because `--initial-cluster` had no entry for the value of `--name`.",
		Neutral:  "{member} could not start because the initial cluster had no entry for the member's name.",
		Remedy:   []Step{{Text: "Make `--name` match one entry of `--initial-cluster`. Each entry has the form NAME=PEER-URL.", Docs: "op-guide/clustering/#error-cases"}},
	},
	{
		ID: "initial-cluster-invalid", Label: "invalid initial cluster", Rank: Fatal,
		Messages: []Message{
			{"3.0-3.7", "error setting up initial cluster"}, {"3.0-3.7", "initial cluster <*> has duplicate url"},
			{"3.0-3.7", "member exists with identical ID"}, {"3.0-3.7", "initial cluster unset"},
		},
		Says:   "{member} could not start because the initial cluster configuration was missing or invalid.",
		Remedy: []Step{{Text: "Correct `--initial-cluster`. It must list every member once as NAME=SCHEME://HOST:PORT, separated by commas without spaces. No two members may have the same URL.", Docs: "op-guide/clustering/#static"}},
	},
	{
		ID: "listen-on-name", Label: "invalid listen URL", Rank: Fatal,
		Messages: []Message{{"3.0-3.7", "expected IP in URL for binding"}},
		Says:     "{member} could not start because a listen URL did not contain an IP address.",
		Remedy:   []Step{{Text: "Listen on an IP address. Host names belong only in the advertised URLs and in `--initial-cluster`.", Docs: "op-guide/configuration/#member", General: "Listen on an IP address."}},
	},
	{
		ID: "client-url-not-advertised", Label: "no advertised client URL", Rank: Fatal,
		Messages: []Message{{"3.0-3.7", "--advertise-client-urls is required when"}},
		Says:     "{member} could not start because `--listen-client-urls` was set without `--advertise-client-urls`.",
		Neutral:  "{member} could not start because no client URL was advertised.",
		Remedy:   []Step{{Text: "Set `--advertise-client-urls`. This is the URL that clients use to reach this member.", Docs: "op-guide/configuration/#clustering"}},
	},
	{
		ID: "timeouts-invalid", Label: "invalid election timeout", Rank: Fatal,
		Messages: []Message{{"3.0-3.7", "--election-timeout[<*>ms] should be at least"}, {"3.0-3.7", "--election-timeout[<*>ms] is too long"}},
		Says:     "{member} could not start because the election timeout was out of range.",
		Remedy:   []Step{{Text: "Correct `--election-timeout`. It must be at least five times `--heartbeat-interval` and at most 50000 ms, and should be the same on all members.", Docs: "tuning/#time-parameters"}},
	},
	{
		ID: "flags-invalid", Label: "invalid setting", Rank: Fatal,
		Messages: []Message{
			{"3.4-3.7", "failed to verify flags"}, {"3.0-3.4", "error verifying flags"}, {"", "flag provided but not defined"},
			{"", "invalid value <*> for flag -"}, {"", "flag needs an argument"}, {"3.3-3.7", "error parsing CompactionRetention"},
		},
		Says:   "{member} could not start because of an invalid setting.",
		Remedy: []Step{{Text: "Correct the setting named in the error. Check it against `etcd --help` for the version that you run, because flags get removed and renamed between versions.", Docs: "op-guide/configuration/", General: "Correct the setting named in the error."}},
	},
	{
		ID: "data-folder-invalid", Label: "invalid data directory", Rank: Fatal,
		Messages: []Message{{"3.0-3.7", "invalid datadir"}},
		Says:     "{member} could not start because the data directory held the data of both a member and a proxy.",
		Remedy:   []Step{{Text: "If this is a member, move the `proxy` directory out of the data directory. Leave the `member` directory as it is.", Docs: "op-guide/configuration/#member"}},
	},
	{
		ID: "unsupported-architecture", Label: "unsupported architecture", Rank: Fatal,
		Messages: []Message{
			{"3.0-3.4", "etcd on unsupported platform without"}, {"3.6-3.7", "unsupported architecture since ETCD_UNSUPPORTED_ARCH is not set"},
		},
		Says:    "This version of etcd refused to start on the host's CPU architecture.",
		Neutral: "This version refused to start on the host's CPU architecture.",
		Remedy:  []Step{{Text: "Use a version that supports this architecture. To run the current version at your own risk, set `ETCD_UNSUPPORTED_ARCH` to the architecture named in the error.", Docs: "op-guide/supported-platform/", General: "Use a version that supports this architecture."}},
	},
	{
		ID: "downgrade-refused", Label: "data from a newer version", Rank: Fatal,
		Messages: []Message{
			{"3.5-3.7", "invalid downgrade; server version is"}, {"3.0-3.3", "cluster cannot be downgraded"},
			{"3.6-3.7", "version <*> is not supported"},
		},
		Says:    "{member} could not use the data because it came from a newer version of etcd.",
		Neutral: "{member} could not use the data because it came from a newer version.",
		Remedy:  []Step{{Text: "Start the newer version again. To go back, you must follow the downgrade procedure, one minor version at a time." + Caution, Docs: "downgrades/downgrading-etcd/", General: "Start the newer version again." + Caution}},
	},
	{
		ID: "release-mismatch", Label: "incompatible versions", Rank: Blocking, Peers: Obstructed,
		Messages: []Message{
			{"3.0-3.7", "incompatible with current running cluster"}, {"3.4-3.7", "cluster version of remote member is not compatible"},
			{"3.0-3.4", "the running cluster version(<*>) is"}, {"3.4-3.5", "failed to check version compatibility"},
			{"3.0-3.4", "request version incompatibility"}, {"3.0-3.7", "server version incompatib"},
		},
		Says:    "{member} and the rest of the cluster probably ran incompatible versions of etcd.",
		Neutral: "{member} and the rest of the cluster probably ran incompatible versions.",
		Guess:   true,
		Remedy:  []Step{{Text: "Run the same minor version as the cluster on every member. `etcdctl endpoint status --cluster` shows each member's version. Upgrade one minor version at a time.", Docs: "upgrades/upgrading-etcd/"}},
	},
	{
		ID: "release-too-old", Label: "version too old", Rank: Symptom,
		Messages: []Message{{"", "etcd] <*> | "}},
		Says:     "The log lines come from a version before etcd 2, which used a different Raft implementation, so this report cannot explain them.",
		Neutral:  "Some log lines come from a different Raft implementation, so this report cannot explain them.",
		Remedy:   []Step{{Text: "Migrate the keys to a supported version. Until then, check the disks, free disk space and network on all members.", Docs: "op-guide/versioning/"}},
	},
	{
		ID: "v2-data", Label: "leftover v2 data", Rank: Fatal,
		Messages: []Message{
			{"3.5-3.6", "detected disallowed custom content in v2store"}, {"3.5-3.6", "illegal v2store content"},
			{"3.6", "detected disallowed v2 WAL"},
		},
		Says: "{member} could not start because the data directory still contained v2 API data.",
		Remedy: []Step{
			{Text: "Go back to 3.5.32 or a later 3.5 version, and find the v2 data. Copy the data directory first. While the member is stopped, `etcdutl check v2store --data-dir FOLDER` reports whether the v2 data is in the v2 store or in the WAL. Older versions of `etcdutl` don't read the WAL.", Docs: "upgrades/upgrade_3_6/"},
			{Text: "If the v2 data is only in the WAL, flush the WAL. Start each member once with `--snapshot-count=1` and without `--enable-v2`, check again, and then upgrade. If the v2 store contains keys, the upgrade guide explains how to migrate them.", Docs: "upgrades/upgrade_3_6/"},
		},
	},
	{
		ID: "certificate-file-missing", Label: "missing certificate file", Rank: Fatal,
		Messages: slices.Concat(startFailures, []Message{{"", "open <*>: no such file"}}),
		With:     []string{".pem: no such file", ".crt: no such file", ".key: no such file"},
		Says:     "{member} could not start because a certificate or key file did not exist.",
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
		Says:   "{member} could not start because TLS was enabled but the certificate or its key was not configured.",
		Remedy: []Step{checkCertificateFiles},
	},
	{
		ID: "certificate-unused", Label: "TLS settings unused", Rank: Symptom,
		Messages: []Message{{"3.4-3.7", "scheme is HTTP"}, {"3.0-3.4", "The scheme of <*> is HTTP while"}},
		Says:     "{member} ignored the TLS settings for a URL because its scheme was http, not https.",
		Remedy:   []Step{{Text: "Use https in the URLs that should use TLS. The warning is harmless for a URL that is meant to be unencrypted, such as a localhost URL.", Docs: "op-guide/security/#basic-setup", General: AsItIs}},
	},
	{
		ID: "path-invalid", Label: "invalid path", Rank: Fatal, Topic: files,
		Messages: slices.Concat(startFailures, []Message{
			{"3.4-3.7", "failed to list data directory"}, {"3.0-3.7", "cannot access data directory"}, {"3.0-3.4", "error listing data dir"},
		}),
		With:   []string{"no such file or directory", "not a directory", "is a directory"},
		Says:   "{member} could not start because a path did not exist, or was a file where a directory was expected, or vice versa.",
		Remedy: []Step{{Text: "Check the path in the error. Compare it with `--data-dir`, `--wal-dir` and the certificate flags. If etcd runs in a container, the path must be mounted into the container.", Docs: "op-guide/configuration/#member", General: "Check the path in the error."}},
	},
}
