package describe

import "zlog/rules/fill"

// Placeholders returns the placeholders that this stage supplies to signatures and diagnoses.
func Placeholders() []fill.Reference {
	return []fill.Reference{
		signaturePlaceholders.Reference(), incidentPlaceholders.Reference(), cluePlaceholders.Reference(),
		inferredPlaceholders.Reference(), rulePlaceholders.Reference(), labelPlaceholders.Reference(),
		signPlaceholders.Reference(),
	}
}

// FaultPlaceholders returns the placeholders that only the text of a fault can use.
func FaultPlaceholders() fill.Reference { return faultPlaceholders.Reference() }
