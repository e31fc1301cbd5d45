package fill

import "testing"

func TestSetVariables_InsideSubstitution(t *testing.T) {
	const command = `: "${MY_NAMESPACE:?the namespace}" "${MY_POD:?the pod}" && ` +
		`kubectl -n "${MY_NAMESPACE}" run x --overrides="$(kubectl -n ${MY_NAMESPACE} get ${MY_POD} $MY_NAMESPACE_2)"`
	const want = `: "${MY_POD:?the pod}" && ` +
		`kubectl -n ziti run x --overrides="$(kubectl -n ziti get ${MY_POD} $MY_NAMESPACE_2)"`
	if got := SetVariables(command, map[string]string{"NAMESPACE": "ziti"}); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}
