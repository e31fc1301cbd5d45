package evidence

import (
	"bytes"
	"slices"
	"strings"

	"zlog/internal/base/textutil"

	"github.com/tidwall/gjson"
)

// jsonHeadBytes is how much of a JSON value decides its kind.
const jsonHeadBytes = 8 << 10

var jsonFirstKey = textutil.LazyRegexp(`^\{\s*"(\w+)"\s*:\s*("[^"]*"|\[\s*\]|\[|\{|\w)`)

// jsonValue is the start of a JSON value. A list is either the output of "ziti ... list -j", or only its rows, as
// "jq .data" prints them.
type jsonValue struct {
	head       []byte
	key, value string       // the first key of an object, and the start of its value
	isList     bool         // it has the object around its rows
	row        gjson.Result // the first of bare rows. Logs can be arrays too, so only its keys count.
}

func newJSONValue(head []byte) jsonValue {
	v := jsonValue{head: head}
	if head[0] == '[' {
		row := gjson.GetBytes(head, "0")
		if !row.Get("msg").Exists() && (row.Get("id").Exists() || row.Get("_links").Exists()) {
			v.row = row
		}
	} else if first := jsonFirstKey().FindSubmatch(head[:min(len(head), 256)]); first != nil {
		v.key, v.value = string(first[1]), string(first[2])
		switch v.key {
		case "data": // {"data": [...], "meta": {...}}
			v.isList = v.value[0] == '['
		case "meta": // {"meta": {...}, "data": [...]}
			v.isList = v.has(`"data"`)
		}
	}
	return v
}

// mayStartEvidence reports whether a JSON value is worth decoding, judging by its first key.
func mayStartEvidence(head []byte) bool {
	v := newJSONValue(head)
	return v.row.Exists() || slices.Contains(serviceConfigKeys, v.key) ||
		slices.Contains([]string{"schema", "ztAPI", "ztAPIs", "edgeIdentities", "id", "data", "meta"}, v.key)
}

func (v jsonValue) has(text string) bool { return bytes.Contains(v.head, []byte(text)) }

// hasFields reports whether v is a list whose rows have all the fields.
func (v jsonValue) hasFields(fields ...string) bool {
	return !slices.ContainsFunc(fields, func(field string) bool {
		return !(v.isList && v.has(`"`+field+`"`) || v.row.Get(field).Exists())
	})
}

func (v jsonValue) hasNoRows() bool { return v.isList && v.key == "data" && v.value != "[" }

func hasSchema(schema string) func(jsonValue) bool {
	return func(v jsonValue) bool { return v.key == "schema" && v.value == `"`+schema+`"` }
}

func isIdentityFile(v jsonValue) bool {
	switch v.key {
	case "ztAPI", "ztAPIs", "edgeIdentities":
		return true
	case "id": // too common a key to decide alone
		return v.value == "{" && v.has("PRIVATE KEY")
	}
	return false
}

func isMemberList(v jsonValue) bool {
	if v.hasNoRows() {
		return len(bytes.Join(bytes.Fields(v.head), nil)) == len(`{"data":[]}`)
	}
	if v.hasFields("voter", "address") {
		return true
	}
	if !v.isList {
		return false
	}
	return v.has(`"voter"`) || v.hasFields("address", "leader")
}

func isTerminatorList(v jsonValue) bool {
	if v.hasFields("routerId", "serviceId", "binding") && !v.hasNoRows() {
		return true
	}
	// A list of circuits has links to terminators too.
	return v.isList && v.has(`"./terminators/`) && !v.has(`"./circuits/`)
}

func isRouterList(v jsonValue) bool {
	switch {
	case v.hasNoRows():
		return false
	case v.hasFields("isOnline"): // ziti edge list edge-routers
		return true
	case v.hasFields("connected", "noTraversal"): // ziti fabric list routers
		return true
	case v.isList:
		return v.has(`"./edge-routers/`)
	default: // a bare array of rows
		return strings.HasPrefix(v.row.Get("_links.self.href").Str, "./edge-routers/")
	}
}

func isLinkList(v jsonValue) bool { return !v.hasNoRows() && v.hasFields("sourceRouter", "destRouter") }

// isEmptyList also accepts a short list that is cut off within its first row.
func isEmptyList(v jsonValue) bool {
	if v.hasNoRows() && v.has(`"pagination"`) {
		return true
	}
	if !v.isList || isOtherList(v) || len(v.head) >= 2<<10 {
		return false
	}
	_, err := firstJSONValue(v.head)
	return err != nil
}

func isOtherList(v jsonValue) bool {
	if v.isList {
		return v.has(`"_links"`) || v.hasFields("totalCount", "pagination", "name")
	}
	return v.row.Get("_links.self.href").Exists() // a bare array of rows
}
