package rules

import (
	"reflect"

	"go.yaml.in/yaml/v4"
)

// isMisplacedSignature reports whether an entry under "diagnoses" is a signature, as when one is appended to
// rules.yaml. It is if it has a key of a signature only, and none of a diagnosis only.
func (d *decoder) isMisplacedSignature(n *yaml.Node) bool {
	signatureKeys := d.fieldIndexByKey(reflect.TypeFor[Signature]())
	diagnosisKeys := d.fieldIndexByKey(reflect.TypeFor[Diagnosis]())

	found := false
	for i := 0; i < len(n.Content); i += 2 {
		_, ofSignature := signatureKeys[n.Content[i].Value]
		_, ofDiagnosis := diagnosisKeys[n.Content[i].Value]
		if ofDiagnosis && !ofSignature {
			return false
		}
		if ofSignature && !ofDiagnosis {
			found = true
		}
	}
	return found
}
