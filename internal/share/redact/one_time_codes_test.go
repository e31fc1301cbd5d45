package redact

import "testing"

func TestOneTimeCodes_NumberBecomesAString(t *testing.T) {
	for line, want := range map[string]string{
		`{"code":556677}`:                         `{"code":"secret-1"}`,
		`{"code": 409600, "port": 6262}`:          `{"code": "secret-1", "port": 6262}`,
		`{"mfa":556677}`:                          `{"mfa":"secret-1"}`,
		`{"otpCode":556677}`:                      `{"otpCode":"secret-1"}`,
		`{"type":"mfa","data":{"Code":55667788}}`: `{"type":"mfa","data":{"Code":"secret-1"}}`,
		`{"data":"{\"code\":556677}"}`:            `{"data":"{\"code\":\"secret-1\"}"}`,
	} {
		for _, level := range []Mode{Secrets, Standard, Strict} {
			if got := learnAndRedact(t, level, line); got != want {
				t.Errorf("%v: %s became %s", level, line, got)
			}
		}
	}
}

func TestOneTimeCodes_OtherCodesStay(t *testing.T) {
	for _, line := range []string{
		`{"code":401,"port":6262,"index":556677,"pid":556678}`,
		`{"code":3221225477}`,
		`{"code":55667788}`,
		`{"exitCode":556677,"error_code":556678,"error":{"code":556679}}`,
		"failed with error code: 556677",
	} {
		if got := learnAndRedact(t, Standard, line); got != line {
			t.Errorf("%s became %s", line, got)
		}
	}
}
