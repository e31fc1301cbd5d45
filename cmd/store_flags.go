package cmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"zlog/internal/logstore"
)

// storeFlags say from which log store lines are read, instead of from files.
type storeFlags struct {
	from, query, label          string
	tenant, index, keep         string
	ca, cert, key, netrc, shows string
	rate                        float64
	patience                    time.Duration
	explain                     bool
}

// defaultSpan is how far back a store is read if nobody says.
const defaultSpan = 24 * time.Hour

// rareStoreFlags are told of by "zlog help stores" alone.
var rareStoreFlags = []string{"tenant", "index", "store-rate", "store-patience", "store-keep", "store-ca", "store-cert", "store-key", "store-netrc", "store-command"}

func (sf *storeFlags) flags(c *cobra.Command) {
	f := c.Flags()
	f.StringVar(&sf.from, "from", "", "`URL` read from this store, as loki+https://HOST")
	f.StringVar(&sf.query, "query", "", "`QUERY` the cluster's lines, in the store's language")
	f.StringVar(&sf.label, "node-label", logstore.DefaultLabel, "`LABEL` that names the node")
	f.BoolVar(&sf.explain, "explain-query", false, "print what would be asked, and ask nothing")
	f.StringVar(&sf.tenant, "tenant", "", "`ID` Loki's tenant, or AccountID:ProjectID of VictoriaLogs")
	f.StringVar(&sf.index, "index", "", "`PATTERN` of Elasticsearch's indices, such as logs-*")
	f.Float64Var(&sf.rate, "store-rate", 0, "`N` ask at most so many questions a second")
	f.DurationVar(&sf.patience, "store-patience", 2*time.Minute, "`TIME` repeat a question for so long while the store is busy")
	f.StringVar(&sf.keep, "store-keep", "", "`DIR` keep here what has come, so that an interrupted run can continue")
	f.StringVar(&sf.ca, "store-ca", "", "`FILE` certificates to trust besides the system's")
	f.StringVar(&sf.cert, "store-cert", "", "`FILE` the client's own certificate")
	f.StringVar(&sf.key, "store-key", "", "`FILE` its key")
	f.StringVar(&sf.netrc, "store-netrc", "", "`FILE` credentials in the form of .netrc")
	f.StringVar(&sf.shows, "store-command", "", "`CMD` prints a token, name:password or ApiKey KEY; run without a shell")
	hide(f, rareStoreFlags...)
	heading(f, forStores, append([]string{"from", "query", "node-label", "explain-query"}, rareStoreFlags...)...)
}

// check refuses flags that do nothing without --from, and paths beside it.
func (sf *storeFlags) check(c *cobra.Command, paths []string) error {
	if sf.from != "" {
		if len(paths) > 0 {
			return errors.New("--from and paths: read one or the other")
		}
		return nil
	}
	for _, name := range append([]string{"query", "node-label", "explain-query"}, rareStoreFlags...) {
		if f := c.Flags().Lookup(name); f != nil && f.Changed {
			return fmt.Errorf("--%s is for --from", name)
		}
	}
	return nil
}

// open gives the store that the flags name.
func (sf *storeFlags) open(ctx context.Context, errs io.Writer, read func(int64)) (logstore.Store, error) {
	u, _, err := logstore.ParseURL(sf.from)
	if err != nil {
		return nil, fmt.Errorf("--from: %w", err)
	}
	opt := logstore.Options{Agent: "zlog/" + version(), Tenant: sf.tenant, Index: sf.index, CA: sf.ca, Cert: sf.cert, Key: sf.key, Rate: sf.rate, Patience: sf.patience, Read: read}
	if opt.Credential, err = sf.credential(ctx, errs, u.Hostname()); err != nil {
		return nil, err
	}
	if opt.Credential.Given() && u.Scheme == "http" && !loopback(u.Hostname()) {
		fmt.Fprintf(errs, "zlog: credentials go to %s without TLS\n", u.Host)
	}
	s, err := logstore.Open(sf.from, opt)
	if err != nil {
		return nil, fmt.Errorf("--from: %w", err)
	}
	return s, nil
}

func loopback(host string) bool {
	return host == "localhost" || host == "::1" || strings.HasPrefix(host, "127.")
}

// credential reads what the server is to be shown: from a command, a file, or the environment, the first that there is.
func (sf *storeFlags) credential(ctx context.Context, errs io.Writer, host string) (logstore.Credential, error) {
	token, key, user := os.Getenv("ZLOG_STORE_TOKEN"), os.Getenv("ZLOG_STORE_API_KEY"), os.Getenv("ZLOG_STORE_USER")
	switch {
	case sf.shows != "":
		argv, err := words(sf.shows)
		if err != nil {
			return logstore.Credential{}, fmt.Errorf("--store-command: %w", err)
		}
		ctx, cancel := context.WithTimeout(ctx, 30*time.Second)
		defer cancel()
		cmd := exec.CommandContext(ctx, argv[0], argv[1:]...) //nolint:gosec // the operator's own command, without a shell
		cmd.Stderr = errs
		out, err := cmd.Output()
		if err != nil {
			return logstore.Credential{}, fmt.Errorf("--store-command: %s: %w", argv[0], err)
		}
		c, err := logstore.ParseCredential(string(out))
		if err != nil {
			return c, fmt.Errorf("--store-command: %s: %w", argv[0], err)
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

// usualStore takes the store that the environment names, where nothing else is there to be read.
func (e *env) usualStore(sf *storeFlags, paths []string) {
	if sf.from == "" && len(paths) == 0 && isTerminal(e.in) {
		if sf.from = os.Getenv("ZLOG_FROM"); sf.from != "" && sf.query == "" {
			sf.query = os.Getenv("ZLOG_QUERY")
		}
	}
}

// storesTopic is "zlog help stores".
func storesTopic() *cobra.Command {
	c := &cobra.Command{
		Use:   "stores",
		Short: "how to read from a log store",
		Long: `Where the logs are in VictoriaLogs, Loki, Elasticsearch or OpenSearch, zlog reads them there. These flags go instead of paths with diagnose, tui, timeline, state, preflight, report and bundle; fleet tells of every cluster in a store.

The store is victorialogs+https://HOST:9428, loki+https://HOST:3100, elasticsearch+https://HOST:9200 or opensearch+https://HOST:9200, with http for one without TLS. --since and --until count from now; without them it is the last 24 hours.

ZLOG_FROM and ZLOG_QUERY stand for --from and --query where no logs are given. Credentials are never arguments: they come from --store-command, --store-netrc, ZLOG_STORE_TOKEN, ZLOG_STORE_API_KEY, or ZLOG_STORE_USER and ZLOG_STORE_PASSWORD.`,
		Example: `  zlog --from loki+https://logs.example --query '{app="ziti"}' --since 2h
  zlog --from loki+https://logs.example --explain-query`,
	}
	(&storeFlags{}).flags(c)
	c.Flags().VisitAll(func(f *pflag.Flag) { f.Hidden = false })
	return c
}
