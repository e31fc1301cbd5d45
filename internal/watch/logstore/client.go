package logstore

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"net/url"
	"os"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"time"
	"unicode"

	"github.com/tidwall/gjson"

	"zlog/internal/base/textutil"
	"zlog/internal/data/event"
)

// Options configures the connection to a store. The zero value sends no credentials and has no rate limit.
type Options struct {
	UserAgent        string // User-Agent
	Credential       Credential
	Tenant           string // X-Scope-OrgID for Loki; AccountID:ProjectID for VictoriaLogs
	Index            string // index pattern, for Elasticsearch and OpenSearch only
	CA               string // PEM file of CAs to trust in addition to the system's
	Cert, Key        string // PEM files of the client certificate and its key
	Rate             float64
	RetryBudget      time.Duration // for one request including retries; defaults to 2 minutes
	Timeout          time.Duration // for one attempt; defaults to 60 seconds
	MaxResponseBytes int64         // defaults to 256 MiB

	Now    func() time.Time                           // defaults to time.Now
	Sleep  func(context.Context, time.Duration) error // defaults to Sleep
	Jitter func() float64                             // in [0, 1); defaults to rand.Float64
	OnRead func(bytes int64)                          // receives decompressed byte counts; may be nil

	kind string // one of Kinds
}

// client sends HTTP requests to one server, with rate limiting and retries.
//
//	request ─► rate limit ─► send ─► response ─► read
//	               ▲           │ timeout, 429, 5xx or truncated: back off with jitter until the retry budget is spent
//	               └───────────┘
//
// It rejects redirects to other hosts, so that credentials and queries reach only the intended server.
type client struct {
	base *url.URL
	opt  Options
	http *http.Client

	mu   sync.Mutex
	next time.Time // earliest time of the next request under the rate limit
}

func newClient(base *url.URL, opt Options) (*client, error) {
	c := &client{base: base, opt: opt}

	o := &c.opt
	o.RetryBudget = cmp.Or(o.RetryBudget, 2*time.Minute)
	o.Timeout = cmp.Or(o.Timeout, time.Minute)
	o.MaxResponseBytes = cmp.Or(o.MaxResponseBytes, 256<<20)
	if o.Now == nil {
		o.Now = time.Now
	}
	if o.Sleep == nil {
		o.Sleep = Sleep
	}
	if o.Jitter == nil {
		o.Jitter = rand.Float64
	}

	conf := &tls.Config{MinVersion: tls.VersionTLS12}
	if o.CA != "" {
		pem, err := os.ReadFile(o.CA)
		if err != nil {
			return nil, fmt.Errorf("read CA certificates: %w", err)
		}
		if conf.RootCAs, err = x509.SystemCertPool(); err != nil {
			conf.RootCAs = x509.NewCertPool()
		}
		if !conf.RootCAs.AppendCertsFromPEM(pem) {
			return nil, fmt.Errorf("%s contains no PEM certificates", o.CA)
		}
	}

	if (o.Cert == "") != (o.Key == "") {
		return nil, errors.New("--store-cert and --store-key must be used together")
	}
	if o.Cert != "" {
		pair, err := tls.LoadX509KeyPair(o.Cert, o.Key)
		if err != nil {
			return nil, fmt.Errorf("load client certificate: %w", err)
		}
		conf.Certificates = []tls.Certificate{pair}
	}

	c.http = &http.Client{
		Transport: &http.Transport{
			Proxy:               http.ProxyFromEnvironment,
			TLSClientConfig:     conf,
			MaxIdleConnsPerHost: 16,
			IdleConnTimeout:     90 * time.Second,
			TLSHandshakeTimeout: 10 * time.Second,
			DialContext:         (&net.Dialer{Timeout: 10 * time.Second}).DialContext,
			ForceAttemptHTTP2:   true,
		},
		CheckRedirect: func(r *http.Request, via []*http.Request) error {
			if r.URL.Host != base.Host || r.URL.Scheme != base.Scheme {
				return fmt.Errorf(
					"refusing redirect to %s://%s; if you trust that server, use it in --from",
					r.URL.Scheme,
					r.URL.Host,
				)
			}
			if len(via) >= 5 {
				return errors.New("too many redirects")
			}
			return nil
		},
	}
	return c, nil
}

// Sleep waits for d. If ctx is done first, it returns the context's error.
func Sleep(ctx context.Context, d time.Duration) error {
	t := time.NewTimer(d)
	defer t.Stop()
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-t.C:
		return nil
	}
}

// errResponseTooLarge means that a response exceeded the size limit. A shorter time range may succeed.
var errResponseTooLarge = errors.New("response too large")

// statusError is an HTTP response with a status other than 2xx.
type statusError struct {
	status     int
	retryAfter time.Duration // from the Retry-After header
	text       string        // the server's message, without the echoed query
	errorType  string        // for Elasticsearch and OpenSearch, the type of the underlying error
}

// exceedsBucketLimit reports whether a histogram exceeded search.max_buckets, which it will do on every attempt.
// Elasticsearch responds with status 400, and OpenSearch with 503 (MultiBucketConsumerService.java).
func (e *statusError) exceedsBucketLimit() bool { return e.errorType == "too_many_buckets_exception" }

// exceedsMessageSize reports whether a result was too large to pass between Loki's components. The status is 500:
//
//	rpc error: code = ResourceExhausted desc = grpc: received message larger than max (5066121 vs. 4194304)
func (e *statusError) exceedsMessageSize() bool {
	return strings.Contains(e.text, "larger than max")
}

func (e *statusError) Error() string {
	s := fmt.Sprintf("status %d", e.status)
	switch {
	case e.status == http.StatusUnauthorized && strings.Contains(e.text, "no org id"): // Loki with auth_enabled
		s = "the store requires a tenant; specify --tenant (status 401)"
	case e.status == http.StatusUnauthorized:
		s = "missing or invalid credentials; see zlog help stores (status 401)"
	case e.status == http.StatusForbidden:
		s = "the credentials lack permission to read these logs (status 403)"
	}
	if e.text != "" {
		s += ": " + e.text
	}
	return s
}

// storageNodeDown matches the status 400 errors with which a VictoriaLogs cluster before 1.34 reports an unavailable
// storage node.
var storageNodeDown = regexp.MustCompile(`connection refused|unexpected status code|cannot connect to storage node`)

// isRetryable reports whether err may be temporary.
func isRetryable(err error) bool {
	if statusErr, ok := errors.AsType[*statusError](err); ok {
		return statusErr.isRetryable()
	}

	var cert *tls.CertificateVerificationError
	var unknown x509.UnknownAuthorityError
	switch {
	case errors.Is(err, errResponseTooLarge), errors.As(err, &cert), errors.As(err, &unknown):
		return false
	case errors.Is(err, context.DeadlineExceeded), errors.Is(err, io.ErrUnexpectedEOF), errors.Is(err, errIncomplete):
		return true
	}

	if urlErr, ok := errors.AsType[*url.Error](err); ok {
		err = urlErr.Err
	}
	var dns *net.DNSError
	if errors.As(err, &dns) && dns.IsNotFound {
		return false
	}
	var netErr net.Error
	return errors.As(err, &netErr) || errors.Is(err, io.EOF)
}

// isRetryable reports whether the store may answer the same request differently later.
func (e *statusError) isRetryable() bool {
	switch e.status {
	case http.StatusTooManyRequests, http.StatusRequestTimeout:
		return true
	case http.StatusBadRequest:
		return storageNodeDown.MatchString(e.text)
	case http.StatusNotImplemented:
		return false
	}
	return e.status >= 500 && !e.exceedsBucketLimit() && !e.exceedsMessageSize()
}

// isDialError reports whether err is a failure to connect to the server.
func isDialError(err error) bool {
	var op *net.OpError
	return errors.As(err, &op) && op.Op == "dial"
}

// maxDialAttempts limits the attempts to reach a server that does not accept connections.
const maxDialAttempts = 4

// maxSlowAttempts limits the attempts for a response that is truncated or times out. After that, the caller can request
// a shorter time range.
const maxSlowAttempts = 2

// errIncomplete means that a response was truncated, partial or malformed.
var errIncomplete = errors.New("incomplete response")

// request describes one HTTP request. It is a POST unless get is set.
type request struct {
	path string
	form url.Values // the body, or the query string if get or json is set
	json []byte     // the body, if not nil
	get  bool
}

// do sends q and passes the response body to read, retrying until it succeeds or the retry budget is spent. read is
// called for each attempt and must discard the data from earlier ones.
func (c *client) do(ctx context.Context, q request, read func(io.Reader) error) error {
	end := c.opt.Now().Add(c.opt.RetryBudget)
	for try := 0; ; try++ {
		if err := c.waitForRateLimit(ctx); err != nil {
			return err
		}
		err := c.attempt(ctx, q, read)
		if err == nil {
			return nil
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if !isRetryable(err) {
			return c.wrapError(err)
		}

		wait := c.retryDelay(try, err)
		isOutOfTime := c.opt.Now().Add(wait).After(end)
		staysUnreachable := isDialError(err) && try+1 >= maxDialAttempts
		staysTooSlow := shouldSplit(err) && try+1 >= maxSlowAttempts
		if isOutOfTime || staysUnreachable || staysTooSlow {
			return fmt.Errorf("%w (gave up after %d attempts)", c.wrapError(err), try+1)
		}
		if err := c.opt.Sleep(ctx, wait); err != nil {
			return err
		}
	}
}

// doJSON sends q, with retries, and passes the response body to read as a single JSON value. read may be called for
// each attempt.
func (c *client) doJSON(ctx context.Context, q request, read func(gjson.Result) error) error {
	return c.do(ctx, q, func(r io.Reader) error {
		data, err := io.ReadAll(r)
		if err != nil {
			return err
		}
		if !event.IsJSONBytes(data) {
			return fmt.Errorf("%w: %d bytes of invalid JSON", errIncomplete, len(data))
		}
		return read(gjson.ParseBytes(data))
	})
}

// retryDelay returns how long to wait after a failed attempt. The delay doubles from 250 ms to 15 s, and jitter reduces
// it by up to half. A longer Retry-After takes precedence.
func (c *client) retryDelay(try int, err error) time.Duration {
	d := min(250*time.Millisecond<<min(try, 10), 15*time.Second)
	d -= time.Duration(float64(d) / 2 * c.opt.Jitter())
	var r *statusError
	if errors.As(err, &r) && r.retryAfter > d {
		return r.retryAfter
	}
	return d
}

// waitForRateLimit blocks until the rate limit allows another request.
func (c *client) waitForRateLimit(ctx context.Context) error {
	if c.opt.Rate <= 0 {
		return ctx.Err()
	}

	c.mu.Lock()
	now := c.opt.Now()
	at := c.next
	if at.Before(now) {
		at = now
	}
	c.next = at.Add(time.Duration(float64(time.Second) / c.opt.Rate))
	c.mu.Unlock()

	if at.After(now) {
		return c.opt.Sleep(ctx, at.Sub(now))
	}
	return ctx.Err()
}

// newHTTPRequest builds the HTTP request for q, including credentials.
func (c *client) newHTTPRequest(ctx context.Context, q request) (*http.Request, error) {
	u := *c.base
	u.Path += q.path

	method := http.MethodPost
	var body io.Reader
	contentType := ""
	switch {
	case q.get:
		method = http.MethodGet
		u.RawQuery = q.form.Encode()
	case q.json != nil:
		body = bytes.NewReader(q.json)
		contentType = "application/json"
		u.RawQuery = q.form.Encode()
	default:
		body = strings.NewReader(q.form.Encode())
		contentType = "application/x-www-form-urlencoded"
	}

	r, err := http.NewRequestWithContext(ctx, method, u.String(), body)
	if err != nil {
		return nil, err
	}

	if contentType != "" {
		r.Header.Set("Content-Type", contentType)
	}
	r.Header.Set("User-Agent", c.opt.UserAgent)
	// A nil value is not sent, but lets net/http retry if an idle connection was closed.
	r.Header["Idempotency-Key"] = nil
	c.opt.Credential.apply(r)
	return r, nil
}

func (c *client) attempt(ctx context.Context, q request, read func(io.Reader) error) error {
	ctx, cancel := context.WithTimeout(ctx, c.opt.Timeout)
	defer cancel()

	r, err := c.newHTTPRequest(ctx, q)
	if err != nil {
		return err
	}
	c.setTenant(r)

	resp, err := c.http.Do(r)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	if resp.StatusCode/100 != 2 {
		return newStatusError(resp)
	}
	return read(&limitedBody{r: resp.Body, left: c.opt.MaxResponseBytes, onRead: c.opt.OnRead})
}

// echoedQuery matches the copy of the query that VictoriaLogs and Loki put before or after an error message.
var echoedQuery = regexp.MustCompile(`(?s)cannot execute query \[.*\]: |; query=.*`)

// newStatusError returns a statusError with the message from an unsuccessful response.
func newStatusError(resp *http.Response) error {
	text, _ := io.ReadAll(io.LimitReader(resp.Body, 64<<10))
	statusErr := &statusError{status: resp.StatusCode}
	if outer := gjson.GetBytes(text, "error"); outer.Get("reason").Type == gjson.String { // Elasticsearch
		why := outer.Get("reason").Str
		root := rootCause(outer)
		if reason := root.Get("reason").Str; reason != why {
			why += " " + reason
		}
		text = []byte(why)
		statusErr.errorType = root.Get("type").Str
	}

	statusErr.text = sanitize(echoedQuery.ReplaceAllString(string(text), ""))
	if n, err := strconv.Atoi(resp.Header.Get("Retry-After")); err == nil && n > 0 {
		statusErr.retryAfter = time.Duration(n) * time.Second
	}
	return statusErr
}

// rootCause returns what underlies an Elasticsearch error. An error in merging the shards' results has no root_cause.
func rootCause(outer gjson.Result) gjson.Result {
	for _, path := range []string{"root_cause.0", "caused_by"} {
		if cause := outer.Get(path); cause.Exists() {
			return cause
		}
	}
	return outer
}

// sanitize makes a server's message safe to display: one line of about 300 bytes at most, without control characters.
func sanitize(s string) string {
	s = strings.Map(func(r rune) rune {
		if unicode.IsControl(r) || r == unicode.ReplacementChar {
			return ' '
		}
		return r
	}, s)
	return textutil.ClipBytes(strings.Join(strings.Fields(s), " "), 300)
}

// setTenant adds the tenant headers to r: the account and project (0 by default) for VictoriaLogs, or the organization
// for Loki.
func (c *client) setTenant(r *http.Request) {
	switch {
	case c.opt.Tenant == "":
	case c.opt.kind == "victorialogs":
		account, project, _ := strings.Cut(c.opt.Tenant, ":")
		r.Header.Set("AccountID", account)
		r.Header.Set("ProjectID", cmp.Or(project, "0"))
	default:
		r.Header.Set("X-Scope-OrgID", c.opt.Tenant)
	}
}

// wrapError adds the server's address to err and removes the URL that net/http adds, which contains the whole query.
func (c *client) wrapError(err error) error {
	if ue, ok := errors.AsType[*url.Error](err); ok {
		err = ue.Err
	}
	if isDialError(err) {
		return fmt.Errorf(
			"cannot connect to %s; check that the store is running and the address is correct: %w",
			c.base.Host,
			err,
		)
	}
	if errors.Is(err, context.DeadlineExceeded) {
		err = timeoutError(c.opt.Timeout)
	}
	return fmt.Errorf("%s: %w", c.base.Host, err)
}

// timeoutError reports that a request exceeded the given timeout.
type timeoutError time.Duration

func (e timeoutError) Error() string {
	return fmt.Sprintf("request timed out after %s; use a shorter time range or retry later", time.Duration(e))
}

func (e timeoutError) Unwrap() error { return context.DeadlineExceeded }

// limitedBody reads a response body and fails with errResponseTooLarge at the size limit.
type limitedBody struct {
	r      io.Reader
	left   int64
	onRead func(int64)
}

func (b *limitedBody) Read(p []byte) (int, error) {
	if b.left <= 0 {
		return 0, errResponseTooLarge
	}
	if int64(len(p)) > b.left {
		p = p[:b.left]
	}
	n, err := b.r.Read(p)
	b.left -= int64(n)
	if b.onRead != nil && n > 0 {
		b.onRead(int64(n))
	}
	return n, err
}
