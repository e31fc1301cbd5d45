// Package yamlout writes YAML in zlog's layout.
package yamlout

import (
	"bytes"

	"go.yaml.in/yaml/v4"
)

// Encode returns a stream of documents with indented lists. It never wraps a value, so that a query can be copied and a
// setting stays on its line.
func Encode(roots ...*yaml.Node) ([]byte, error) {
	var b bytes.Buffer
	dumper, err := yaml.NewDumper(&b, yaml.WithV3Defaults(), yaml.WithIndent(2), yaml.WithLineWidth(-1))
	if err != nil {
		return nil, err
	}

	for _, root := range roots {
		if err := dumper.Dump(root); err != nil {
			return nil, err
		}
	}
	err = dumper.Close()
	return b.Bytes(), err
}
