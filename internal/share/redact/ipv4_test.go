package redact

import "testing"

func TestAddresses_AnyNotation(t *testing.T) {
	for _, mode := range []Mode{Standard, Strict} {
		checkMarked(t, mode,
			"IP «10.77.12.9».51234 > «3.120.44.9».443 and «::ffff:10.30.0.7».8443",
			"allow «172.22.9.*», «10.32.x.x», «10.33.*», «x.x.44.7» and «203.0.113».",
			"route «10.34»/16 «172.25.9»/24 «192.168.77» link, subnet «10.35.6»",
			"«10.36.6.1» is in «10.36.6»",
			"find «10.37.6». or «172.26». or «10.38.0».[1-9]",
			`find '«10\.41\.0\.7»' or «10[.]43[.]0[.]7» or «010.046.000.007»`,
			"lost «142.250.80» and «128.0.3.*»",
			"Trying...«10.53.0.7»",
			"to «2001:4860:0:0:0:0:0:8888»:8443, «2001:4861:12»:* and «fd12:3456:1:2»/64",
			"range «2001:4863:9::1»-9",
			"0: «07003C0A»:0050 00000000:0000, [«10 62 0 7»]",
			"at «0050.5612.3456», «00.50.56.12.34.57», «0:50:56:1:34:58», «005056-123459» and «00:50:56:12:34:61»: down",
			failedRecord+`"range":"«172.27.9.*»","error":"no route to «10.66.1.x» at «0050.5612.3468»"}`,
		)
	}
}

func TestAddresses_VersionsAndTimesStay(t *testing.T) {
	checkUnchanged(t, Standard,
		"from 1.6.8, 1.6.x, v2.0.*, 1.6.x.x, 10.15.7, 10.0.19045, v10.1.2.3 and version 120.0.1",
		"Firefox 128.0.3 and 140.3.1",
		"listening on 127.0.0.1.8443 and 0.0.0.0.53",
		"at 2026.12.08, 10.12.2026, 09:16:01.120044, 261208-091601 and [08/Dec/2026:09:16:01 +0000]",
		"load 12.5/16, 100.25 or 10.30.",
		"extension 1.3.6.1.5.5.7.3.1",
	)
}
