//go:build etcd && linux

package etcdtest

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"net"
	"os"
	"time"

	"github.com/stretchr/testify/require"
)

// certificate is a certificate with its key, and their files.
type certificate struct {
	*x509.Certificate

	key           *ecdsa.PrivateKey
	file, keyFile string
}

// newAuthority returns a certificate that signs others.
func (c *cluster) newAuthority(name string) *certificate {
	return c.sign(nil, &x509.Certificate{
		Subject: pkix.Name{CommonName: name}, NotAfter: tomorrow(),
		IsCA: true, BasicConstraintsValid: true, KeyUsage: x509.KeyUsageCertSign,
	})
}

// issue returns a member's certificate.
func (c *cluster) issue(authority *certificate, address string, expires time.Time) *certificate {
	return c.sign(authority, &x509.Certificate{
		Subject: pkix.Name{CommonName: "etcd"}, NotAfter: expires, IPAddresses: []net.IP{net.ParseIP(address)},
		KeyUsage: x509.KeyUsageDigitalSignature, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth},
	})
}

func tomorrow() time.Time { return time.Now().AddDate(0, 0, 1) }

// sign makes a certificate, which signs itself if authority is nil.
func (c *cluster) sign(authority *certificate, template *x509.Certificate) *certificate {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	require.NoError(c.t, err)
	template.NotBefore = time.Now().AddDate(-1, 0, 0)
	if authority == nil {
		authority = &certificate{Certificate: template, key: key}
	}
	signed, err := x509.CreateCertificate(rand.Reader, template, authority.Certificate, &key.PublicKey, authority.key)
	require.NoError(c.t, err)
	parsed, err := x509.ParseCertificate(signed)
	require.NoError(c.t, err)
	keyBytes, err := x509.MarshalECPrivateKey(key)
	require.NoError(c.t, err)
	return &certificate{parsed, key, c.writePEM("CERTIFICATE", signed), c.writePEM("EC PRIVATE KEY", keyBytes)}
}

func (c *cluster) writePEM(kind string, content []byte) string {
	file, err := os.CreateTemp(c.dir, "*.pem")
	require.NoError(c.t, err)
	defer file.Close()
	require.NoError(c.t, pem.Encode(file, &pem.Block{Type: kind, Bytes: content}))
	return file.Name()
}

// addWithTLS configures n members that demand certificates of each other, and gives them valid ones.
func (c *cluster) addWithTLS(n int) (authority *certificate) {
	authority = c.newAuthority("the cluster's authority")
	c.authority = authority
	setPeerURLs(c.add(n), "https", "https")
	c.set("peer-trusted-ca-file", authority.file)
	c.set("peer-client-cert-auth", "true")
	for _, m := range c.members {
		m.present(c.issue(authority, "127.0.0.1", tomorrow()))
	}
	return authority
}

// present sets the certificate that the member shows its peers.
func (m *member) present(cert *certificate) {
	m.flags["peer-cert-file"], m.flags["peer-key-file"] = cert.file, cert.keyFile
}
