package record

// Distribution is a product that sets up etcd and manages its members.
type Distribution uint8

// If a log matches several distributions, the highest value wins, because some of them also use kubeadm's paths.
const (
	PlainEtcd Distribution = iota // also used if the distribution is unknown
	Kubeadm
	OpenShift
	Talos
	K0s
	K3s
	RKE2
)

// distributionMarks are strings that identify each distribution, such as its etcd directories and its journal tag.
var distributionMarks = [...][]string{
	Kubeadm:   {"/etc/kubernetes/pki/etcd/"},
	OpenShift: {"/etc/kubernetes/static-pod-certs/", "openshift-etcd"},
	Talos:     {"/system/secrets/etcd/"},
	K0s:       {"/var/lib/k0s/", " k0s[", " component=etcd"},
	K3s:       {"/rancher/k3s/", " k3s[", `"k3s.service"`},
	RKE2:      {"/rancher/rke2/", " rke2[", `"rke2-server.service"`},
}

// DistributionIn returns the distribution that a line or a log's path points to.
func DistributionIn(text []byte) Distribution {
	for d := RKE2; d > PlainEtcd; d-- {
		if ContainsAny(text, distributionMarks[d]...) {
			return d
		}
	}
	return PlainEtcd
}

// Distribution returns the distribution that a record points to.
func (rec *Record) Distribution() Distribution { return max(rec.wrappedBy, DistributionIn(rec.text)) }
