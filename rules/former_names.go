package rules

import (
	"cmp"
	_ "embed" // for former_operations.yaml
	"sync"

	"go.yaml.in/yaml/v4"
)

// A spellingNormalizer replaces values that rule files may spell in more than one way with the spelling that zlog uses
// internally. The decoder calls it after reading a struct. Former names of keys are listed in the yaml tags instead.
type spellingNormalizer interface{ upgrade() }

func (sig *Signature) upgrade() {
	sig.Operation = currentOperation(sig.Operation)
	bindCauses(&sig.Causes, &sig.Steps)
}

func (dg *Diagnosis) upgrade() {
	renameOperations(dg.DependsOn)
	dg.upgradeSteps()
	bindCauses(&dg.Causes, &dg.Remedy)
}

func (f *FaultText) upgrade() {
	if after := f.ResolvedSteps.Get(); len(after) > 0 {
		f.Steps.set(withStepsAfterRecovery(f.Steps.Get(), after))
	}
}

func (r *Reason) upgrade()         { bindCauses(&r.Causes, &r.Steps) }
func (pre *Precondition) upgrade() { renameOperations(pre.Operation) }

func (o *Operation) upgrade() {
	o.Name = currentOperation(o.Name)
	renameOperations(o.DependsOn)
}

func (r *retryDefaults) upgrade() {
	renameOperations(r.Operations)
	renameOperations(r.OnDemand)
}

// impactReset is how rule files spell diagnosis.ImpactReset, whose value is fixed by the JSON report.
const impactReset = "reset"

func currentOperation(name string) string { return cmp.Or(formerOperations()[name], name) }

func renameOperations(names []string) {
	for i, name := range names {
		names[i] = currentOperation(name)
	}
}

//go:embed former_operations.yaml
var formerOperationsYAML []byte

// formerOperations maps the former names of the built-in operations to their current names.
var formerOperations = sync.OnceValue(func() (names map[string]string) {
	if err := yaml.Unmarshal(formerOperationsYAML, &names); err != nil {
		panic(err) // the file is embedded, and a test loads it
	}
	return names
})

// A retiredKey is the value of a key that made one ID stand for another rule's findings. Files that have it still load.
type retiredKey struct{}

// readNode implements nodeReader.
func (*retiredKey) readNode(d *decoder, n *yaml.Node) {
	d.warnings.add(d.at(n), "", "this list has no effect; in filters and overrides, name each rule by its own ID")
}
