package rules

import (
	"errors"
	"io"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v4"
)

// MaxFileBytes is the size limit for a rule file. Built-in files are far smaller.
const MaxFileBytes = 8 << 20

// maxDepth limits the nesting of YAML nodes. The built-in pack reaches depth 9.
const maxDepth = 40

// parseFile returns the root node of a rule file, or nil if the file is empty or invalid. It must be a single document
// without aliases, which could expand enormously (a "YAML bomb") and make rules harder to read.
func (d *decoder) parseFile(data string) *yaml.Node {
	failFile := func(what string) *yaml.Node {
		d.errs = append(d.errs, ValidationError{File: d.file, Message: what})
		return nil
	}
	if len(data) > MaxFileBytes {
		return failFile(strconv.Itoa(len(data)) + " bytes; the limit for a rule file is " + strconv.Itoa(MaxFileBytes))
	}

	dec := yaml.NewDecoder(strings.NewReader(data))
	var root, second yaml.Node
	if err := dec.Decode(&root); err != nil {
		if !errors.Is(err, io.EOF) {
			d.errs = append(d.errs, syntaxError(d.file, data))
		}
		return nil
	}

	if err := dec.Decode(&second); err == nil {
		d.fail(&second, "a rule file must be a single YAML document; remove the --- separator")
		return nil
	} else if !errors.Is(err, io.EOF) {
		d.errs = append(d.errs, syntaxError(d.file, data))
		return nil
	}

	if len(root.Content) == 0 || root.Content[0].Tag == "!!null" {
		return nil
	}
	if !d.checkStructure(root.Content[0], 0) {
		return nil
	}
	return root.Content[0]
}

// checkStructure reports whether n is free of aliases, anchors and excessive nesting. If not, it records errors.
func (d *decoder) checkStructure(n *yaml.Node, depth int) bool {
	switch {
	case depth > maxDepth:
		d.fail(n, "nested deeper than %d levels", maxDepth)
		return false
	case n.Kind == yaml.AliasNode:
		d.fail(n, "YAML aliases are not supported; repeat the value instead")
		return false
	case n.Anchor != "":
		d.fail(n, "YAML anchors are not supported; repeat the value instead")
		return false
	}

	ok := true
	for _, c := range n.Content {
		ok = d.checkStructure(c, depth+1) && ok
	}
	return ok
}
