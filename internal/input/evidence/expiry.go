package evidence

import "time"

// Renewal says how a certificate is renewed. It is the ID of the recipe in pack/evidence that has the wording.
type Renewal string

const (
	renewController Renewal = "expiring-controller-certificate"
	renewRouter     Renewal = "expiring-router-certificate"
	renewCA         Renewal = "expiring-ca-certificate"
	renewAtIssuer   Renewal = "expiring-other-certificate"
)

const (
	// A controller never renews its certificates. Its package does so monthly and its image at each start, so by this
	// time that renewal is overdue too.
	expiryNotice = 30 * 24 * time.Hour
	// A router renews its enrolled certificates seven days before they expire: getWaitTime in certchecker.go.
	routerExpiryNotice = 7*24*time.Hour - time.Hour
)

// Expiry is the end of the validity of a certificate that a node depends on.
type Expiry struct {
	Source string
	At     time.Time
	Due    Renewal // "" unless it is time to renew the certificate
}

// noteExpiries records when a leaf and the CA certificates that follow it in path expire.
func (r *Report) noteExpiries(path []*Certificate, renewal Renewal) {
	for _, c := range path {
		e := Expiry{Source: c.Source, At: c.NotAfter.UTC()}
		notice := expiryNotice
		if renewal == renewRouter {
			notice = routerExpiryNotice
		}
		if c.validAt(r.Time) && e.At.Sub(r.Time) <= notice {
			e.Due = renewal
		}
		r.Expiries, renewal = append(r.Expiries, e), renewCA
	}
}
