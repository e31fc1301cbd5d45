package parser

import (
	"strings"
	"testing"
)

// A debugger prints a backtrace line by line, surrounded by its own output.
func TestDump_CBacktraceIsOneRecord(t *testing.T) {
	const log = `Thread 1 "ziti-edge-tunne" received signal SIGSEGV, Segmentation fault.
(gdb) bt
#0  0x00007f3c1a2b4000 in __strlen_avx2 () from /lib/libc.so.6
#1  0x000055d0c3c1a2b4 in ziti_sort_routers (ztx=0x55d0c5,
    list=0x0) at library/routers.c:310
#2  0x000055d0c3c1b111 ziti_shutdown (ziti-edge-tunnel + 0x1a2b4)
(gdb) quit
#0 /var/www/index.php(30): foo()
` + tickRecord
	events, _ := readText(t, log, Options{})
	var got []string
	for i := range events {
		f, _ := events[i].Field("frames")
		got = append(got, events[i].Level.String()+" "+strings.ReplaceAll(f, "\n", " "))
	}
	if want := "panic __strlen_avx2 ziti_sort_routers ziti_shutdown|info "; strings.Join(got, "|") != want {
		t.Errorf("%q, want %q", got, want)
	}
}
