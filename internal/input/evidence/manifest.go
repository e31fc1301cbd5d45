package evidence

import (
	"bytes"

	"zlog/internal/base/textutil"

	"go.yaml.in/yaml/v4"
)

var (
	manifestKind  = textutil.LazyRegexp(`(?m)^[ -]*"?kind"?: *"?(?:ConfigMap|Secret)\b`)
	manifestStart = textutil.LazyRegexp(`(?m)^(?:\{\s*")?apiVersion"?:`)
)

// isManifest reports whether text is a Kubernetes ConfigMap or Secret, or a list that has one, as YAML or JSON.
func isManifest(text []byte) bool {
	return bytes.Contains(text, []byte("apiVersion")) && manifestStart().Match(text) && manifestKind().Match(text)
}

// manifestParts returns the configurations and certificates among the values of a manifest.
func manifestParts(p part) []part {
	doc, err := parseYAML(p.text)
	if err != nil {
		p.kind = KindUnknownForm
		if resemblesConfig(p.text) || bytes.Contains(p.text, []byte(encodedPEMStart)) {
			return []part{p}
		}
		return nil
	}

	root := yamlNode{node: doc}
	var parts []part
	seen := map[*yaml.Node]bool{} // aliases could repeat a large value many times
	for _, object := range append(root.get("items").items(), root) {
		for _, field := range []string{"data", "stringData"} {
			values := object.get(field).node
			if values == nil || values.Kind != yaml.MappingNode || seen[values] {
				continue
			}
			seen[values] = true
			for i := 0; i+1 < len(values.Content); i += 2 {
				value := values.Content[i+1]
				if value.Kind != yaml.ScalarNode {
					continue
				}

				found := manifestValue(p, value, field == "data" && object.get("kind").setting().Value == "Secret")
				found.name = object.get("metadata.name").setting().Value + "/" + values.Content[i].Value
				if found.kind != "" {
					parts = append(parts, found)
				}
			}
		}
	}
	return parts
}

// manifestValue returns a value as a part, whose kind is "" unless it is a configuration or PEM.
func manifestValue(manifest part, value *yaml.Node, base64 bool) part {
	p := part{Position: manifest.at(value.Line), text: []byte(value.Value), encoded: true}
	if base64 {
		p.text = decodeBase64(p.text)
	} else if value.Style == yaml.LiteralStyle { // starts on the line after "key: |"
		p.Line++
		p.encoded = false
	}

	p.kind = KindConfig
	if !isConfig("", p.text) {
		p.kind = detectPEM(p.text)
	}
	return p
}
