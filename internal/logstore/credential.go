package logstore

import (
	"cmp"
	"encoding/base64"
	"fmt"
	"net/http"
	"os"
	"strings"
)

// Credential is what a server is shown: a bearer token, an API key of Elasticsearch, or a name and a password. The zero value is
// nothing. It is never printed.
type Credential struct {
	token, apiKey, user, password string
}

// Bearer gives a credential of a token.
func Bearer(token string) Credential { return Credential{token: token} }

// APIKey gives a credential of an API key in the form that Elasticsearch calls "encoded", or as id:key.
func APIKey(key string) Credential {
	if strings.Contains(key, ":") {
		key = base64.StdEncoding.EncodeToString([]byte(key))
	}
	return Credential{apiKey: key}
}

// Basic gives a credential of a name and a password.
func Basic(user, password string) Credential { return Credential{user: user, password: password} }

// String keeps a credential out of whatever prints it.
func (c Credential) String() string { return "(credential)" }

// GoString does so for %#v.
func (c Credential) GoString() string { return c.String() }

// Given says whether there is anything to show.
func (c Credential) Given() bool { return c != Credential{} }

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

// ParseCredential reads what a command prints: "user:password", "ApiKey KEY", or else a token.
func ParseCredential(text string) (Credential, error) {
	text = strings.TrimSpace(text)
	if text == "" || strings.ContainsAny(text, "\n\r") {
		return Credential{}, fmt.Errorf("expected one line with a token, USER:PASSWORD or ApiKey KEY")
	}
	if key, ok := strings.CutPrefix(text, "ApiKey "); ok {
		return APIKey(key), nil
	}
	if user, password, ok := strings.Cut(text, ":"); ok {
		return Basic(user, password), nil
	}
	return Bearer(text), nil
}

// Netrc looks for a host in a file of lines such as "machine logs.example login zlog password …"; a "token …" instead of
// login and password is a bearer token, an "apikey …" an API key. A file that others can read is refused where modes tell.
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
	entries, at := map[string]map[string]string{}, "" // by machine, "" for all others
	for words := strings.Fields(string(text)); len(words) > 1; {
		key, value := words[0], words[1]
		if key == "default" {
			at, words = "", words[1:]
			continue
		}
		if words = words[2:]; key == "machine" {
			at = value
		}
		if entries[at] == nil {
			entries[at] = map[string]string{}
		}
		entries[at][key] = cmp.Or(entries[at][key], value) // the first counts
	}
	entry, known := entries[host]
	if !known {
		entry = entries[""]
	}
	got := Credential{token: entry["token"], user: entry["login"], password: entry["password"]}
	if key := entry["apikey"]; key != "" {
		got = APIKey(key)
	}
	if !got.Given() {
		return got, fmt.Errorf("%s has no entry for machine %s", name, host)
	}
	return got, nil
}
