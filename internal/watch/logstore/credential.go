package logstore

import (
	"cmp"
	"encoding/base64"
	"errors"
	"fmt"
	"net/http"
	"os"
	"strings"
)

// Credential authenticates requests with a bearer token, an Elasticsearch API key, or a user name and password. The
// zero value sends nothing. Formatting a Credential never reveals its content.
type Credential struct {
	token, apiKey, user, password string
}

// Bearer returns a Credential for a bearer token.
func Bearer(token string) Credential { return Credential{token: token} }

// APIKey returns a Credential for an Elasticsearch API key, given in its "encoded" form or as id:key.
func APIKey(key string) Credential {
	if strings.Contains(key, ":") {
		key = base64.StdEncoding.EncodeToString([]byte(key))
	}
	return Credential{apiKey: key}
}

// Basic returns a Credential for HTTP basic authentication.
func Basic(user, password string) Credential { return Credential{user: user, password: password} }

// String returns a placeholder, so that secrets are never printed.
func (c Credential) String() string { return "(credential)" }

// GoString is like String, for the %#v verb.
func (c Credential) GoString() string { return c.String() }

// IsSet reports whether c is not the zero Credential.
func (c Credential) IsSet() bool { return c != Credential{} }

func (c Credential) apply(r *http.Request) {
	switch {
	case c.token != "":
		r.Header.Set("Authorization", "Bearer "+c.token)
	case c.apiKey != "":
		r.Header.Set("Authorization", "ApiKey "+c.apiKey)
	case c.user != "":
		r.SetBasicAuth(c.user, c.password)
	}
}

// ParseCredential parses the output of a credential command: "user:password", "ApiKey KEY" or a bearer token.
func ParseCredential(text string) (Credential, error) {
	text = strings.TrimSpace(text)
	if text == "" || strings.ContainsAny(text, "\n\r") {
		return Credential{}, errors.New("expected one line with a token, USER:PASSWORD or ApiKey KEY")
	}
	if key, ok := strings.CutPrefix(text, "ApiKey "); ok {
		return APIKey(key), nil
	}
	if user, password, ok := strings.Cut(text, ":"); ok {
		return Basic(user, password), nil
	}
	return Bearer(text), nil
}

// Netrc returns the credential for host from a netrc file, which has entries such as "machine logs.example login zlog
// password …". An entry may have "token …" or "apikey …" instead of a login. On Unix, Netrc rejects a file that other
// users can access.
func Netrc(name, host string) (Credential, error) {
	info, err := os.Stat(name)
	if err != nil {
		return Credential{}, err
	}
	if info.Mode().Perm()&0o077 != 0 && os.PathSeparator == '/' {
		return Credential{}, fmt.Errorf("%s is readable by other users; restrict it with chmod 600", name)
	}
	text, err := os.ReadFile(name)
	if err != nil {
		return Credential{}, err
	}

	entries := map[string]map[string]string{} // by machine; "" is the default entry
	machine := ""
	for words := strings.Fields(string(text)); len(words) > 1; {
		key, value := words[0], words[1]
		if key == "default" {
			machine = ""
			words = words[1:]
			continue
		}
		words = words[2:]
		if key == "machine" {
			machine = value
		}
		if entries[machine] == nil {
			entries[machine] = map[string]string{}
		}
		entries[machine][key] = cmp.Or(entries[machine][key], value) // the first value wins
	}

	entry, known := entries[host]
	if !known {
		entry = entries[""]
	}
	credential := Credential{token: entry["token"], user: entry["login"], password: entry["password"]}
	if key := entry["apikey"]; key != "" {
		credential = APIKey(key)
	}
	if !credential.IsSet() {
		return credential, fmt.Errorf("%s has no entry for machine %s", name, host)
	}
	return credential, nil
}
