package cmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"sync/atomic"
	"time"

	"github.com/spf13/cobra"

	"zlog/internal/base/textutil"
	"zlog/internal/base/timespec"
	"zlog/internal/input/inventory"
	"zlog/internal/pipeline/analysis"
	"zlog/internal/watch/logstore"
)

// storeFlags select a log store to read instead of files.
type storeFlags struct {
	from, query, label            string
	tenant, index, cacheDir       string
	ca, cert, key, netrc, command string
	rate                          float64
	retryTimeout                  time.Duration
	explain                       bool
}

// storeFlagNames lists the flags that require --from.
var storeFlagNames = []string{
	"query", "node-label", "explain-query",
	"tenant", "index", "store-rate", "store-patience", "store-keep",
	"store-ca", "store-cert", "store-key", "store-netrc", "store-command",
}

// errQueryPrinted ends a command successfully after --explain-query has printed the query.
var errQueryPrinted = errors.New("query explained")

const credentialCommandTimeout = 30 * time.Second

func (sf *storeFlags) register(c *cobra.Command) {
	f := c.Flags()
	f.StringVar(&sf.from, "from", "", "`URL` read from a log store, such as loki+https://HOST")
	f.StringVar(&sf.query, "query", "", "`QUERY` filter for one cluster, in the store's query language")
	f.StringVar(&sf.label, "node-label", logstore.DefaultLabel, "`LABEL` label or field that identifies the node")
	f.BoolVar(&sf.explain, "explain-query", false, "print the query without running it")
	f.StringVar(&sf.tenant, "tenant", "", "`ID` Loki tenant, or AccountID:ProjectID for VictoriaLogs")
	f.StringVar(&sf.index, "index", "", "`PATTERN` Elasticsearch or OpenSearch indices, such as logs-*")
	f.Float64Var(&sf.rate, "store-rate", 0, "`N` maximum requests per second")
	f.DurationVar(&sf.retryTimeout, "store-patience", 2*time.Minute, "`TIME` how long to retry a failed request")
	f.StringVar(&sf.cacheDir, "store-keep", "", "`DIR` cache downloads so that an interrupted run can resume")
	f.StringVar(&sf.ca, "store-ca", "", "`FILE` additional CA certificates to trust")
	f.StringVar(&sf.cert, "store-cert", "", "`FILE` client certificate")
	f.StringVar(&sf.key, "store-key", "", "`FILE` private key of the client certificate")
	f.StringVar(&sf.netrc, "store-netrc", "", "`FILE` credentials in .netrc format")
	f.StringVar(&sf.command, "store-command", "", "`CMD` command that prints a token, USER:PASSWORD or ApiKey KEY")
	groupFlags(f, storeGroup, append([]string{"from"}, storeFlagNames...)...)
}

// validate rejects store flags without --from, and paths with it.
func (sf *storeFlags) validate(c *cobra.Command, paths []string) error {
	if sf.from != "" {
		if len(paths) > 0 {
			return errors.New("--from cannot be combined with paths")
		}
		return nil
	}

	for _, name := range storeFlagNames {
		if f := c.Flags().Lookup(name); f != nil && f.Changed {
			return fmt.Errorf("--%s requires --from", name)
		}
	}
	return nil
}

// applyStoreEnv applies ZLOG_FROM and ZLOG_QUERY if there is no other input.
func (e *env) applyStoreEnv(sf *storeFlags, paths []string) {
	if sf.from == "" && len(paths) == 0 && lacksPipedInput(e.in) {
		sf.from = os.Getenv("ZLOG_FROM")
		if sf.from != "" && sf.query == "" {
			sf.query = os.Getenv("ZLOG_QUERY")
		}
	}
}

// storeQuery returns the query that the flags describe. If onRead is not nil, it is called with the size of each part
// of a response.
func (e *env) storeQuery(
	ctx context.Context, sf *storeFlags, a *analysis.Analyzer, onRead func(int64),
) (*logstore.Query, error) {
	u, _, err := logstore.ParseURL(sf.from)
	if err != nil {
		return nil, fmt.Errorf("--from: %w", err)
	}

	credential, err := sf.credential(ctx, e.err, u.Hostname())
	if err != nil {
		return nil, err
	}
	if credential.IsSet() && u.Scheme == "http" && !inventory.IsLoopback(u.Hostname()) {
		e.warn("sending credentials to " + u.Host + " without TLS")
	}

	store, err := logstore.Open(sf.from, logstore.Options{
		UserAgent: "zlog/" + version(), Credential: credential, Tenant: sf.tenant, Index: sf.index,
		CA: sf.ca, Cert: sf.cert, Key: sf.key, Rate: sf.rate, RetryBudget: sf.retryTimeout, OnRead: onRead,
	})
	if err != nil {
		return nil, fmt.Errorf("--from: %w", err)
	}

	span, err := logstore.SpanOf(a, time.Now())
	if err != nil {
		return nil, err
	}

	sel := logstore.Selection{Query: sf.query, Label: sf.label, Span: span}
	return &logstore.Query{Selection: sel, Store: store, URL: sf.from, Warn: e.warn}, nil
}

// loadOptions returns the options for downloading logs from the store.
func (in *inputFlags) loadOptions() logstore.LoadOptions {
	sf := &in.store
	key := strings.Join([]string{sf.from, sf.tenant, sf.index}, " ")
	return logstore.LoadOptions{Limits: in.limits, CacheDir: sf.cacheDir, CacheKey: key}
}

// fetchLogs downloads the logs that the store flags select, at most once per command.
func (e *env) fetchLogs(ctx context.Context, in *inputFlags, a *analysis.Analyzer) (*logstore.Logs, error) {
	if in.fetched != nil {
		return in.fetched, nil
	}

	var received atomic.Int64
	q, err := e.storeQuery(ctx, &in.store, a, func(n int64) { received.Add(n) })
	if err != nil {
		return nil, err
	}
	if in.store.explain {
		return nil, e.explainQuery(q)
	}

	opt := in.loadOptions()
	opt.Temp = &e.temp
	opt.UpToNow = a.Until == timespec.Spec{}
	if m := e.newProgressMeter(nil, nil); m != nil {
		opt.Progress = func(done, total int64) { m.updateDownload(done, total, received.Load()) }
		opt.Finished = m.stop
		defer m.stop()
	}

	in.fetched, err = logstore.Load(ctx, q, opt)
	return in.fetched, err
}

// explainQuery prints q in the store's query language and returns errQueryPrinted.
func (e *env) explainQuery(q *logstore.Query) error {
	fmt.Fprintln(e.out, q.Store.Explain(q.Selection))
	return errQueryPrinted
}

// warn prints a one-line message on standard error.
func (e *env) warn(message string) { fmt.Fprintf(e.err, "zlog: %s\n", textutil.Escape(message)) }

// credential returns the credential from the first of --store-command, --store-netrc and the environment that is set.
func (sf *storeFlags) credential(ctx context.Context, stderr io.Writer, host string) (logstore.Credential, error) {
	token := os.Getenv("ZLOG_STORE_TOKEN")
	key := os.Getenv("ZLOG_STORE_API_KEY")
	user := os.Getenv("ZLOG_STORE_USER")

	switch {
	case sf.command != "":
		c, err := credentialFromCommand(ctx, sf.command, stderr)
		if err != nil {
			return c, fmt.Errorf("--store-command: %w", err)
		}
		return c, nil
	case sf.netrc != "":
		c, err := logstore.Netrc(sf.netrc, host)
		if err != nil {
			return c, fmt.Errorf("--store-netrc: %w", err)
		}
		return c, nil
	case token != "":
		return logstore.Bearer(token), nil
	case key != "":
		return logstore.APIKey(key), nil
	case user != "":
		return logstore.Basic(user, os.Getenv("ZLOG_STORE_PASSWORD")), nil
	}
	return logstore.Credential{}, nil
}

func credentialFromCommand(ctx context.Context, command string, stderr io.Writer) (c logstore.Credential, err error) {
	argv, err := textutil.SplitCommand(command)
	if err != nil {
		return c, err
	}

	ctx, cancel := context.WithTimeout(ctx, credentialCommandTimeout)
	defer cancel()

	cmd := exec.CommandContext(ctx, argv[0], argv[1:]...) //nolint:gosec // the operator's own command, without a shell
	cmd.Stderr = stderr
	out, err := cmd.Output()
	if err == nil {
		c, err = logstore.ParseCredential(string(out))
	}
	if err != nil {
		return c, fmt.Errorf("%s: %w", argv[0], err)
	}
	return c, nil
}

// storesTopic returns the help topic for "zlog help stores".
func storesTopic() *cobra.Command {
	c := &cobra.Command{
		Use:   "stores",
		Short: "Read logs from a log store",
		Long: `zlog can read logs directly from VictoriaLogs, Loki, Elasticsearch and
OpenSearch. Use --from instead of paths with diagnose, tui, timeline, state,
preflight, report and bundle. To diagnose every cluster in a store, use fleet.

The URL is victorialogs+https://HOST:9428, loki+https://HOST:3100,
elasticsearch+https://HOST:9200 or opensearch+https://HOST:9200. Use http for a
store without TLS. A relative --until counts back from now, and a relative
--since from --until.
The default is the last 24 hours.

If there is no other input, ZLOG_FROM and ZLOG_QUERY replace --from and --query.
Credentials are never passed as arguments. They come from --store-command,
--store-netrc, ZLOG_STORE_TOKEN, ZLOG_STORE_API_KEY, or ZLOG_STORE_USER and
ZLOG_STORE_PASSWORD.`,
		Example: `  zlog --from loki+https://logs.example --query '{app="ziti"}' --since 2h
  zlog --from loki+https://logs.example --explain-query`,
	}

	(&storeFlags{}).register(c)
	return c
}
