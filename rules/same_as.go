package rules

import (
	"cmp"

	"go.yaml.in/yaml/v4"
)

// originals holds, by ID, each signature that a same-as key names, as it was before any override.
type originals map[string]*Signature

// findOriginals looks in s, and then in the files that are about to be added to it, so their order does not matter.
func (s *Set) findOriginals(d *decoder, roots []*yaml.Node) originals {
	definitions := map[string]*yaml.Node{}
	named := map[string]bool{}
	for _, root := range roots {
		for _, n := range signatureNodes(root) {
			id := ruleID(n)
			definitions[id] = cmp.Or(definitions[id], n)
			if target := mappingValue(n, "same-as"); target != nil {
				named[target.Value] = true
			}
		}
	}

	found := originals{}
	quiet := &decoder{extracts: d.extracts, shared: d.shared} // errors are reported when each file is loaded
	for id := range named {
		if sig := s.byID[id]; sig != nil {
			found[id] = copyOf(sig)
		} else if n := definitions[id]; n != nil {
			found[id] = new(Signature)
			quiet.read(n, found[id])
		}
	}
	return found
}

// signatureNodes returns the signatures of a parsed file, which is nil if it is empty or malformed.
func signatureNodes(root *yaml.Node) []*yaml.Node {
	if root == nil {
		return nil
	}

	list := mappingValue(root, "signatures")
	if list == nil {
		return nil
	}
	if list.Kind != yaml.SequenceNode { // a single value is a list of one
		return []*yaml.Node{list}
	}
	return list.Content
}

// addSignature adds the signature n on top of what its same-as key, if any, supplies.
func (o originals) addSignature(l *fileLoader, id string, n *yaml.Node) {
	target := mappingValue(n, "same-as")
	if target == nil {
		l.addSignature(id, n)
		return
	}

	base := l.set.Signature(id)
	isNew := base == nil
	if isNew {
		base = o.inherit(l, target)
		if mappingValue(n, "steps") != nil {
			base.Remedy = Lazy[string]{}
		}
		base.files = []string{l.file.Name} // every signature in a Set has an origin
		l.set.byID[id] = base
	} else if base.SameAs != target.Value { // not an error, since a copy of an earlier pack must load
		l.d.warnings.add(l.d.at(target), id, "same-as has no effect in an override; set each key instead")
	}

	l.addSignature(id, n)
	sig := l.set.Signature(id)
	if isNew {
		sig.files = base.files
	}

	if own := cmp.Or(mappingValue(n, "bug"), mappingValue(n, "defect")); own != nil && base.Bug != nil {
		sig.Bug = copyOf(base.Bug)
		new(decoder).read(own, sig.Bug) // its errors have just been reported
	}
}

// inherit returns the description and advice of the signature that target names. It leaves out the keys that decide
// which lines match and what they prove, since those differ from message to message.
func (o originals) inherit(l *fileLoader, target *yaml.Node) *Signature {
	from := o[target.Value]
	if from == nil {
		l.d.fail(target, "same-as: unknown signature %q%s", target.Value, didYouMean(target.Value, l.set.byID))
		return new(Signature)
	}
	if from.SameAs != "" {
		l.d.fail(target, "same-as: %q is itself the same as %q; name a signature without same-as", from.ID, from.SameAs)
		return new(Signature)
	}

	sig := &Signature{
		Title: from.Title, Category: from.Category, Severity: from.Severity, Finding: from.Finding,
		HarmlessNote: from.HarmlessNote, Meaning: from.Meaning, ResolvedMeaning: from.ResolvedMeaning,
		Causes: from.Causes, Remedy: from.Remedy, Steps: from.Steps, SeeAlso: from.SeeAlso, References: from.References,
	}
	if from.Bug != nil {
		sig.Bug = copyOf(from.Bug)
		sig.Bug.Product = cmp.Or(from.Bug.Product, products[from.Program])
	}
	return sig
}
