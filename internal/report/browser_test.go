package report

import (
	"context"
	"encoding/json"
	"html"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"zlog/internal/base/testscope"
)

// findBrowser returns the path of a Chromium binary, or skips the test.
func findBrowser(t *testing.T) string {
	t.Helper()
	for _, name := range []string{os.Getenv("ZLOG_BROWSER"), "chromium", "chromium-browser", "google-chrome", "chrome"} {
		if path, err := exec.LookPath(name); name != "" && err == nil {
			return path
		}
	}
	t.Skip("NOT RUN: no Chromium found (set ZLOG_BROWSER); the page was not opened in a browser")
	return ""
}

// openInBrowser loads page and returns the DOM after its script has run, the console output and the page's network
// requests. DNS is disabled.
func openInBrowser(t *testing.T, page, fragment string, flags ...string) (dom, console string, requests []string) {
	t.Helper()
	chromium := findBrowser(t)
	dir := t.TempDir()
	file, netLog := filepath.Join(dir, "report.html"), filepath.Join(dir, "net.json")
	if err := os.WriteFile(file, []byte(page), 0o600); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(context.Background(), 3*time.Minute)
	defer cancel()
	c := exec.CommandContext(ctx, chromium, append([]string{"--headless=new", "--no-sandbox", "--disable-gpu", "--disable-background-networking",
		"--disable-component-update", "--no-first-run", "--disable-sync", "--disable-default-apps", "--disable-extensions", "--disable-quic",
		"--host-resolver-rules=MAP * ~NOTFOUND", "--user-data-dir=" + filepath.Join(dir, "profile"), "--enable-logging=stderr", "--log-net-log=" + netLog,
		"--virtual-time-budget=3000", "--dump-dom"}, append(flags, "file://"+file+fragment)...)...)
	var out, errOut strings.Builder
	c.Stdout, c.Stderr = &out, &errOut
	if err := c.Run(); err != nil {
		t.Skipf("NOT RUN: the browser does not start: %v\n%.500s", err, errOut.String())
	}
	for l := range strings.SplitSeq(errOut.String(), "\n") {
		if strings.Contains(l, "CONSOLE") {
			console += l + "\n"
		}
	}
	data, err := os.ReadFile(netLog)
	if err != nil {
		t.Fatal(err)
	}
	for l := range strings.SplitSeq(string(data), "\n") { // one event per line
		var e struct {
			Params struct{ URL, Initiator string }
		}
		if json.Unmarshal([]byte(strings.TrimSuffix(strings.TrimSpace(l), ",")), &e) != nil {
			continue
		}
		// ignore the browser's own requests, which have no origin, and the page file itself
		if p := e.Params; p.Initiator != "" && p.Initiator != "not an origin" && !strings.HasPrefix(p.URL, "file:") {
			requests = append(requests, p.URL)
		}
	}
	return out.String(), console, requests
}

func TestHTML_InBrowser(t *testing.T) {
	testscope.SkipUnlessExhaustive(t)
	dom, console, requests := openInBrowser(t, renderHTML(t, hostilePage()), "#d1e1")
	if console != "" {
		t.Errorf("the console says:\n%s", console)
	}
	if len(requests) > 0 {
		t.Errorf("requests went out: %q", requests)
	}
	if strings.Contains(dom, "<title>pwned") || !strings.Contains(dom, "<title>zlog: ") {
		t.Error("injected script ran")
	}
	if n := strings.Count(dom, "<script"); n != 1 {
		t.Errorf("%d scripts in the document", n)
	}
	for _, tag := range []string{"<img", "<iframe", "<object", "<embed", "<link"} {
		if strings.Contains(dom, tag) {
			t.Errorf("%s in the document", tag)
		}
	}
	if strings.Contains(dom, `class="copy" hidden`) || !strings.Contains(dom, `class="copy"`) {
		t.Error("the page's own script did not run")
	}
	if !regexp.MustCompile(`(?s)id="d1e1".{1,400}?<details open`).MatchString(dom) {
		t.Error("a link to a line of evidence does not open it")
	}
}

// injectedMarkup simulates log text that escaped into the page as markup.
const injectedMarkup = `<script>document.title="pwned"</script><img src="http://example.invalid/x.png" onerror="document.title='pwned'">` +
	`<link rel="stylesheet" href="http://example.invalid/y.css"><iframe src="http://example.invalid/z"></iframe><p id="i" style="color:red">x</p>`

// The content security policy must block injected markup. As a control, the markup must run without the policy.
func TestHTML_CSPBlocksInjectedMarkup(t *testing.T) {
	testscope.SkipUnlessExhaustive(t)
	page := strings.Replace(renderHTML(t, hostilePage()), "<main>", "<main>"+injectedMarkup, 1)
	dom, console, requests := openInBrowser(t, page, "")
	if strings.Contains(dom, "<title>pwned") || len(requests) > 0 {
		t.Errorf("the policy did not block the markup: requests %q", requests)
	}
	if !strings.Contains(console, "Content Security Policy") {
		t.Error("the browser does not say that the policy stopped anything")
	}
	policy := regexp.MustCompile(`<meta http-equiv="Content-Security-Policy"[^>]*>`)
	dom, _, requests = openInBrowser(t, policy.ReplaceAllString(page, ""), "")
	if !strings.Contains(dom, "<title>pwned") || len(requests) == 0 {
		t.Errorf("the markup is also inert without the policy (requests %q), so this test proves nothing", requests)
	}
}

// evalInFrame loads page in a frame of the given width, runs script in it, and returns the text that the script wrote
// to the outer page's #told element.
func evalInFrame(t *testing.T, page string, width int, script string, flags ...string) string {
	t.Helper()
	policy := regexp.MustCompile(`<meta http-equiv="Content-Security-Policy"[^>]*>`)
	page = policy.ReplaceAllString(page, "") // the policy would block the script
	page = strings.Replace(page, "</body>", "<script>"+script+"</script></body>", 1)
	outer := `<!doctype html><html lang="en"><title>x</title><body style="margin:0"><iframe title="x" width="` + strconv.Itoa(width) +
		`" height="900" style="border:0" srcdoc="` + html.EscapeString(page) + `"></iframe><pre id="told"></pre></body>`
	dom, console, _ := openInBrowser(t, outer, "", append(flags, "--window-size=1400,1000", "--virtual-time-budget=60000")...)
	output := regexp.MustCompile(`(?s)<pre id="told">(.+?)</pre>`).FindStringSubmatch(dom)
	if output == nil {
		t.Fatalf("the script produced no output\n%s", console)
	}
	return html.UnescapeString(output[1])
}

// With all sections expanded on a phone or tablet, the page must not scroll horizontally, and touch targets must be at
// least 24 pixels high.
func TestHTML_FitsSmallScreens(t *testing.T) {
	testscope.SkipUnlessExhaustive(t)
	const look = `document.querySelectorAll("details").forEach(function(d){d.open=true});
var w=document.documentElement.clientWidth,out=[];
document.querySelectorAll("body *").forEach(function(e){
  if(e.closest(".scroll,.ctx,svg,.skip,.tip")||!e.getClientRects().length)return;
  var r=e.getBoundingClientRect();if(r.right>w+1)out.push(e.tagName+"."+e.className+" ends at "+Math.round(r.right));
  if(/^(BUTTON|SELECT|SUMMARY)$/.test(e.tagName)&&r.height<24)out.push(e.tagName+"."+e.className+" is "+r.height+" high")});
top.document.getElementById("told").textContent=w+" "+document.documentElement.scrollWidth+"\n"+out.slice(0,20).join("\n")`
	for _, width := range []int{320, 700} {
		output := evalInFrame(t, renderHTML(t, hostilePage()), width, look)
		first, rest, _ := strings.Cut(output, "\n")
		client, scroll, _ := strings.Cut(first, " ")
		if c, _ := strconv.Atoi(client); c < width-20 || client != scroll || rest != "" {
			t.Errorf("%d pixels: %s wide, %s to scroll\n%s", width, client, scroll, rest)
		}
	}
}

func TestHTML_LongPlanLeavesEvidenceOnFirstScreen(t *testing.T) {
	testscope.SkipUnlessExhaustive(t)
	const look = `document.querySelector(".first").style.height="3000px";
top.document.getElementById("told").textContent=[".versions",".proof li"].filter(function(s){
  return document.querySelector(s).getBoundingClientRect().bottom<600}).length`
	if got := evalInFrame(t, renderHTML(t, Page{Result: loadResult(t, "two-bootstrapped-join")}), 1200, look); got != "2" {
		t.Errorf("the first screen has %s of the versions and the evidence", got)
	}
}

// Without JavaScript, the summary must be visible and the copy buttons hidden.
func TestHTML_ReadableWithoutScript(t *testing.T) {
	testscope.SkipUnlessExhaustive(t)
	const look = `var h=document.querySelector("header"),seen=function(q){return Array.prototype.filter.call(document.querySelectorAll(q),function(e){return e.getClientRects().length}).length};
top.document.getElementById("told").textContent=[seen("header h1"),seen("header .first"),seen("header .proof li"),seen("header pre"),seen("svg.chart"),seen("button")].join(" ")`
	r := loadResult(t, "two-bootstrapped-join")
	r.Timeline = hostileResult().Timeline
	page := strings.Replace(renderHTML(t, Page{Result: r}), pageJS, "", 1)
	if got := evalInFrame(t, page, 1000, look); got != "1 1 5 3 1 0" {
		t.Errorf("visible headlines, first steps, evidence lines, commands, charts and buttons: %s", got)
	}
}

// TestHTML_PassesAxe runs axe-core on the expanded page in light and dark mode, wide and narrow. ZLOG_AXE is the path
// of axe.min.js, which "./check.sh page" downloads.
func TestHTML_PassesAxe(t *testing.T) {
	testscope.SkipUnlessExhaustive(t)
	path := os.Getenv("ZLOG_AXE")
	if path == "" {
		t.Skip("NOT RUN: ZLOG_AXE does not name an axe.min.js; the page was not checked by axe-core")
	}
	axe, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	run := string(axe) + `;document.querySelectorAll("details").forEach(function(d){d.open=true});
axe.run(document,{resultTypes:["violations","incomplete"]}).then(function(r){
  top.document.getElementById("told").textContent=JSON.stringify({dark:matchMedia("(prefers-color-scheme: dark)").matches,passes:r.passes.length,
    found:r.violations.map(function(v){return v.impact+" "+v.id+": "+v.help+" ("+v.nodes.length+") "+v.nodes[0].html.slice(0,160)}),
    unsure:r.incomplete.map(function(v){return v.impact+" "+v.id+" ("+v.nodes.length+") "+v.nodes[0].html.slice(0,100)})})})`
	for _, c := range []struct {
		name  string
		width int
		dark  bool
	}{{"light", 1280, false}, {"dark", 1280, true}, {"phone", 390, false}, {"phone, dark", 390, true}} {
		t.Run(c.name, func(t *testing.T) {
			scheme := "--blink-settings=preferredColorScheme=1"
			if c.dark {
				scheme = "--blink-settings=preferredColorScheme=0"
			}
			var got struct {
				Dark          bool
				Passes        int
				Found, Unsure []string
			}
			output := evalInFrame(t, renderHTML(t, hostilePage()), c.width, run, scheme)
			if err := json.Unmarshal([]byte(output), &got); err != nil {
				t.Fatalf("%v: %s", err, output)
			}
			if got.Dark != c.dark || got.Passes < 20 {
				t.Errorf("dark: %v, %d checks passed: axe did not check the intended page", got.Dark, got.Passes)
			}
			for _, f := range got.Found {
				t.Error(f)
			}
			t.Logf("%d checks passed; not sure about: %s", got.Passes, strings.Join(got.Unsure, "; "))
		})
	}
}
