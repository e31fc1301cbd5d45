package evidence

import (
	"bytes"
	"crypto/sha1" //nolint:gosec // OpenZiti identifies a router's certificate by its SHA-1 fingerprint.
	"crypto/sha256"
	"crypto/x509"
	"encoding/hex"
	"encoding/pem"
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"strings"
	"time"

	"zlog/internal/base/textutil"
)

const (
	certificateBegin = "-----BEGIN CERTIFICATE-----"
	certificateEnd   = "-----END CERTIFICATE-----"
)

// Certificate is what the checks need of an X.509 certificate.
type Certificate struct {
	Position
	CommonName  string    `json:"common_name"`
	Hosts       []string  `json:"hosts,omitempty"`      // DNS and IP SANs
	SPIFFEIDs   []string  `json:"spiffe_ids,omitempty"` // URI SANs with the spiffe scheme
	NotBefore   time.Time `json:"not_before"`
	NotAfter    time.Time `json:"not_after"`
	CA          bool      `json:"ca,omitempty"`
	Fingerprint string    `json:"fingerprint"`
	KeyID       string    `json:"key_id"`              // identifies the subject together with its public key
	SignedBy    string    `json:"signed_by,omitempty"` // KeyID of the provided certificate that verifies the signature

	parsed *x509.Certificate // nil in a summary
}

// certificateFile is a PEM file.
type certificateFile struct {
	Source       string         `json:"source"`
	Certificates []*Certificate `json:"certificates"`
	Used         bool           `json:"used,omitempty"` // a configuration names it

	path string // by which configurations may name it; in a manifest, this ends with object/key
}

func (s *Set) addCertificates(p part) error {
	certificates, err := parseCertificates(p.Source, p.text)
	if err != nil {
		return err
	}
	for _, c := range certificates {
		c.Position = p.at(c.Line)
	}

	file := &certificateFile{Source: p.Source, Certificates: certificates, path: p.Source}
	if p.name != "" {
		file.path = dirOf(p.Source) + "/" + p.name
	}
	s.certificates = append(s.certificates, file)
	return nil
}

// parseCertificates returns the certificates in PEM text and ignores all other blocks. Unlike pem.Decode, it reports
// a corrupt block instead of skipping it, since the next certificate would be mistaken for the leaf.
func parseCertificates(name string, data []byte) ([]*Certificate, error) {
	var certificates []*Certificate
	var block []byte
	number := 0
	begin := 0 // the line on which the open block begins, or 0

	for line := range bytes.Lines(data) {
		number++
		line = bytes.TrimSpace(line)
		if bytes.HasSuffix(line, []byte(certificateBegin)) {
			if begin > 0 {
				break
			}
			begin = number
			block = nil
			line = []byte(certificateBegin)
		}
		if begin == 0 {
			continue
		}

		block = append(append(block, line...), '\n')
		if string(line) != certificateEnd {
			continue
		}

		decoded, _ := pem.Decode(block)
		if decoded == nil {
			return nil, &lineError{begin, "malformed certificate: invalid base64; copy the file again"}
		}
		parsed, err := x509.ParseCertificate(decoded.Bytes)
		if err != nil {
			return nil, &lineError{begin, fmt.Sprintf("%v; copy the file again", err)}
		}
		certificates = append(certificates, newCertificate(parsed, Position{name, begin}))
		begin = 0
	}

	if begin > 0 {
		return nil, &lineError{begin, "truncated certificate: the END line is missing; copy the file again"}
	}
	switch {
	case len(certificates) > 0:
		return certificates, nil
	case bytes.Contains(data, []byte("-----BEGIN ")):
		return nil, ErrUnrelated
	}
	return nil, errors.New("no PEM certificate found; copy the file again")
}

func newCertificate(parsed *x509.Certificate, at Position) *Certificate {
	fingerprint := sha1.Sum(parsed.Raw) //nolint:gosec // See the import.
	key := sha256.Sum256(slices.Concat(parsed.RawSubject, parsed.RawSubjectPublicKeyInfo))
	c := &Certificate{
		Position:    at,
		CommonName:  parsed.Subject.CommonName,
		Hosts:       slices.Clone(parsed.DNSNames),
		NotBefore:   parsed.NotBefore,
		NotAfter:    parsed.NotAfter,
		CA:          parsed.IsCA,
		Fingerprint: hex.EncodeToString(fingerprint[:]),
		KeyID:       hex.EncodeToString(key[:16]),
		parsed:      parsed,
	}

	for _, ip := range parsed.IPAddresses {
		c.Hosts = append(c.Hosts, ip.String())
	}
	for _, uri := range parsed.URIs {
		if uri.Scheme == "spiffe" {
			c.SPIFFEIDs = append(c.SPIFFEIDs, uri.String())
		}
	}
	return c
}

// matchesSAN reports whether a SAN matches a DNS name or an IP address.
func (c *Certificate) matchesSAN(host string) bool {
	if ip, err := netip.ParseAddr(host); err == nil {
		return slices.Contains(c.Hosts, ip.Unmap().String())
	}
	host = strings.TrimSuffix(host, ".")
	_, parent, _ := strings.Cut(host, ".")
	return slices.ContainsFunc(c.Hosts, func(san string) bool {
		return strings.EqualFold(san, host) || parent != "" && strings.EqualFold(san, "*."+parent)
	})
}

// hasOtherKeyThan reports whether two certificates are known to have different public keys. KeyID cannot tell, because
// it covers the subject too.
func (c *Certificate) hasOtherKeyThan(other *Certificate) bool {
	if c == nil || other == nil || c.parsed == nil || other.parsed == nil {
		return false
	}
	return !bytes.Equal(c.parsed.RawSubjectPublicKeyInfo, other.parsed.RawSubjectPublicKeyInfo)
}

func (c *Certificate) validAt(t time.Time) bool {
	return !t.Before(c.NotBefore) && !t.After(c.NotAfter)
}

var controllerSPIFFEID = textutil.LazyRegexp(`^spiffe://([^/]+)/controller/([^/]+)$`)

// trustDomainAndID returns the trust domain and the controller ID. Both are empty unless the certificate has exactly
// one SPIFFE ID, of the form spiffe://DOMAIN/controller/ID.
func (c *Certificate) trustDomainAndID() (domain, id string) {
	if c == nil || len(c.SPIFFEIDs) != 1 {
		return "", ""
	}
	if parts := controllerSPIFFEID().FindStringSubmatch(c.SPIFFEIDs[0]); parts != nil {
		return parts[1], parts[2]
	}
	return "", ""
}

// certificates returns the certificates in the PEM file or inline PEM that p refers to. It returns nil if p is nil or
// the file was not provided.
func (p *PEMSetting) certificates() []*Certificate {
	if p == nil {
		return nil
	}
	return p.Certificates
}

// absolutePath returns the location's path if a command can use it from any directory, and otherwise "".
func (p *PEMSetting) absolutePath() string {
	if !strings.HasPrefix(p.Value, "/") || p.usesEnvVar() {
		return ""
	}
	return p.Value
}

// leaf returns the end-entity certificate, or nil if the file was not provided.
func (p *PEMSetting) leaf() *Certificate { return leafOf(p.certificates()) }

// leafOf returns the first certificate that is not a CA. Some older examples use a CA certificate as the leaf, so it
// falls back to the first.
func leafOf(chain []*Certificate) *Certificate {
	if len(chain) == 0 {
		return nil
	}
	return chain[max(0, slices.IndexFunc(chain, func(c *Certificate) bool { return !c.CA }))]
}

// pathToAnchor returns a signature path from leaf to a certificate in anchors, using only certificates for which
// usable returns true. It returns nil if there is none. As in OpenZiti, an intermediate in anchors is an anchor.
func pathToAnchor(leaf *Certificate, chain, anchors []*Certificate, usable func(*Certificate) bool) []*Certificate {
	find := func(list []*Certificate, keyID string) *Certificate {
		i := slices.IndexFunc(list, func(c *Certificate) bool { return c.KeyID == keyID && usable(c) })
		if i < 0 {
			return nil
		}
		return list[i]
	}

	if slices.ContainsFunc(anchors, func(c *Certificate) bool { return c.Fingerprint == leaf.Fingerprint }) {
		return []*Certificate{leaf}
	}

	var path []*Certificate
	for c := leaf; c != nil && !slices.Contains(path, c); c = find(chain, c.SignedBy) {
		path = append(path, c)
		if anchor := find(anchors, c.SignedBy); anchor != nil {
			return append(path, anchor)
		}
	}
	return nil
}

// authoritiesByKey holds CA certificates by their KeyID. A CA that was renewed has several.
type authoritiesByKey map[string][]*Certificate

func (a authoritiesByKey) add(certificates []*Certificate) {
	for _, c := range certificates {
		same := func(known *Certificate) bool { return known.Fingerprint == c.Fingerprint }
		if known := a[c.KeyID]; len(known) < maxIssuerCandidates && !slices.ContainsFunc(known, same) {
			a[c.KeyID] = append(known, c)
		}
	}
}

// issuersOf returns the certificates that signed any in chain.
func (a authoritiesByKey) issuersOf(chain []*Certificate) []*Certificate {
	var issuers []*Certificate
	for _, c := range chain {
		issuers = append(issuers, a[c.SignedBy]...)
	}
	return issuers
}

func anyCertificate(*Certificate) bool { return true }

func encodePEM(certificates []*Certificate) []byte {
	var out []byte
	for _, c := range certificates {
		out = append(out, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: c.parsed.Raw})...)
	}
	return out
}
