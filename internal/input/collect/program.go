package collect

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"zlog/internal/input/evidence"
)

// Names of the programs, as used for their units, images and containers.
const (
	controller = "ziti-controller"
	router     = "ziti-router"
	tunneler   = "ziti-edge-tunnel"
	hostOnly   = "ziti-host"   // the tunneler in hosting-only mode
	goTunneler = "ziti-tunnel" // "ziti tunnel", which the documented Kubernetes sidecar runs
	quickstart = "quickstart"  // an image that holds the ziti binary and scripts that run it in any role
)

// process is what a container runs.
type process struct {
	image   string
	words   []string // of its command line, including those of a script for "sh -c"
	env     map[string]string
	workDir string
}

func newProcess(image string, args []string, env map[string]string, workDir string) process {
	return process{image, strings.Fields(strings.Join(args, " ")), env, workDir}
}

// imageName returns the name of an image such as docker.io/openziti/ziti-router:1.6.8, and whether it is OpenZiti's.
// Mirrors may drop the owner, so the names of the programs count under any owner.
func imageName(image string) (name string, ours bool) {
	image, _, _ = strings.Cut(image, "@")
	name, _, _ = strings.Cut(path.Base(image), ":")
	return name, isProgram(name) || path.Base(path.Dir(image)) == "openziti"
}

func isProgram(name string) bool {
	return slices.Contains([]string{controller, router, tunneler, hostOnly, goTunneler}, name)
}

func programOfConfig(config *evidence.Config) string { return "ziti-" + string(config.Kind) }

// program returns the OpenZiti program that the process is, or "" for any other, such as the console or a one-off CLI
// command. It returns quickstart for a custom command in that image, which may start any of them.
func (p process) program() string {
	name, ours := imageName(p.image)
	switch {
	case !ours:
		return ""
	case p.runs("run-controller.sh"), p.runs("controller", "run"), p.runs("edge", "quickstart"):
		return controller
	case p.runs("run-router.sh"), p.runs("run-router-external.sh"), p.runs("router", "run"):
		return router
	case p.runs("ziti", "tunnel"), name == "ziti-cli" && p.runs("tunnel"):
		return goTunneler
	case isProgram(name), name == quickstart && !p.runs("run-with-ziti-cli.sh"):
		return name
	}
	return ""
}

// runs reports whether the command line has these consecutive words, ignoring their directories.
func (p process) runs(words ...string) bool {
	for i := 0; i+len(words) <= len(p.words); i++ {
		if slices.EqualFunc(p.words[i:i+len(words)], words, func(a, b string) bool { return path.Base(a) == b }) {
			return true
		}
	}
	return false
}

// option returns the value of a long option, or "".
func (p process) option(name string) string {
	for i, word := range p.words {
		if value, ok := strings.CutPrefix(word, name+"="); ok {
			return value
		} else if word == name && i+1 < len(p.words) {
			return p.words[i+1]
		}
	}
	return ""
}

var plainPath = regexp.MustCompile(`^/[\w./@+-]*$`)

// configs returns the paths at which a controller or router may have its configuration, or fallback if the command line
// does not show any. The layouts are those of quickstart/docker and ziti/run/quickstart.go in openziti/ziti.
func (p process) configs(fallback string) []string {
	var paths []string
	namedAfter := func(variable string) []string {
		if p.env[variable] == "" {
			return nil
		}
		return []string{path.Join(p.env["ZITI_HOME"], p.env[variable]+".yaml")}
	}

	switch {
	case p.runs("edge", "quickstart"): // 2.x and "quickstart ha" add a directory for the instance
		home := p.option("--home")
		instance := cmp.Or(p.option("--instance-id"), "instance-1")
		paths = []string{path.Join(home, "ctrl.yaml"), path.Join(home, instance, "ctrl.yaml")}
	case p.runs("run-controller.sh"):
		paths = namedAfter("ZITI_CTRL_NAME")
	case p.runs("run-router.sh"):
		paths = namedAfter("ZITI_ROUTER_NAME")
	case p.runs("run-router-external.sh"):
		paths = namedAfter("ZITI_ROUTER_ADVERTISED_ADDRESS")
	default:
		if i := slices.IndexFunc(p.words, isYAMLName); i >= 0 && path.IsAbs(p.words[i]) {
			paths = []string{p.words[i]}
		} else if i >= 0 && len(p.workDir) > 1 {
			paths = []string{path.Join(p.workDir, p.words[i])}
		}
	}

	paths = slices.DeleteFunc(paths, func(name string) bool { return !plainPath.MatchString(name) })
	if len(paths) > 0 {
		return paths
	}
	return []string{fallback}
}

// binary returns the ziti CLI, which the quickstart image does not have in PATH.
func (p process) binary() string {
	if dir := p.env["ZITI_BIN_DIR"]; plainPath.MatchString(dir) {
		return path.Join(dir, "ziti")
	}
	return "ziti"
}

func isYAMLName(name string) bool { return path.Ext(name) == ".yml" || path.Ext(name) == ".yaml" }

// parseAssignments returns the values of NAME=VALUE pairs by name.
func parseAssignments(pairs []string) map[string]string {
	values := map[string]string{}
	for _, pair := range pairs {
		name, value, _ := strings.Cut(pair, "=")
		values[name] = value
	}
	return values
}
