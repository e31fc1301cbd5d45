package pack

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"mvdan.cc/sh/v3/expand"
	"mvdan.cc/sh/v3/interp"
	"mvdan.cc/sh/v3/syntax"

	"zlog/e2e/zlogtest"
)

// fileTools are the only programs that a sandbox really runs. Every other program is a stand-in that succeeds.
var fileTools = []string{"cp", "gzip", "install", "ln", "mkdir", "mv", "rm", "rmdir", "sed", "tar", "tee", "touch", "truncate"}

// A sandbox interprets a shell command in a scratch directory, into which it redirects every absolute path.
type sandbox struct {
	t       *testing.T
	root    string
	missing string // a program that is not installed
	running bool   // a controller holds the locks on its databases
	provide bool   // create each input just before a program needs it

	// container makes this sandbox a host, whose docker, kubectl and helm act on that container. Without one, the
	// commands that they run use the files of this sandbox.
	container *fakeContainer

	lock      sync.Mutex // the stages of a pipeline run concurrently
	programs  []string   // those that the command called
	inputs    []string   // what was created for it, relative to root; a directory ends with a slash
	deleted   []string   // the operands of rm
	edited    []string   // the operands of sed and truncate
	writes    bool       // it called a file tool or redirected its output to a file
	atFailure map[string]string
	output    bytes.Buffer
}

// newSandbox returns a sandbox that holds the given inputs.
func newSandbox(t *testing.T, inputs []string) *sandbox {
	t.Helper()
	s := &sandbox{t: t, root: t.TempDir()}
	for _, name := range append([]string{"home/user/"}, inputs...) {
		s.create(name)
	}
	return s
}

// create creates a directory, or a file with unique content. A file that is in the way becomes a directory.
func (s *sandbox) create(name string) {
	for dir := filepath.Dir(name); dir != "."; dir = filepath.Dir(dir) {
		if info, err := os.Stat(filepath.Join(s.root, dir)); err == nil && !info.IsDir() {
			os.Remove(filepath.Join(s.root, dir))
		}
	}
	err := os.MkdirAll(filepath.Join(s.root, filepath.Dir(name)), 0o700)
	if err == nil && !strings.HasSuffix(name, "/") {
		err = os.WriteFile(filepath.Join(s.root, name), inputContent(name), 0o600)
	}
	if err != nil {
		s.t.Error(err)
	}
}

// inputContent returns a text that is unique to a file, in the format that its name implies.
func inputContent(name string) []byte {
	text := []byte("content of " + name + "\n")

	var packed bytes.Buffer
	switch {
	case filepath.Base(name) == "state.bin": // a Raft snapshot
		w := gzip.NewWriter(&packed)
		w.Write(text)
		w.Close()
	case filepath.Ext(name) == ".tar":
		w := tar.NewWriter(&packed)
		w.WriteHeader(&tar.Header{Name: "member", Mode: 0o600, Size: int64(len(text))})
		w.Write(text)
		w.Close()
	default:
		return text
	}
	return packed.Bytes()
}

// files returns the content of every file, by its path.
func (s *sandbox) files() map[string]string {
	out := map[string]string{}
	filepath.WalkDir(s.root, func(path string, d fs.DirEntry, err error) error {
		if err == nil && d.Type().IsRegular() {
			content, _ := os.ReadFile(path)
			out[path] = string(content)
		}
		return nil
	})
	return out
}

// run runs a command in the user's home directory. Each variable that it uses holds its own name.
func (s *sandbox) run(command string) error {
	return s.shell(context.Background(), command, filepath.Join(s.root, "home/user"), strings.NewReader("input\n"), io.Discard, nil)
}

func (s *sandbox) shell(ctx context.Context, command, dir string, in io.Reader, out io.Writer, args []string) error {
	script, err := syntax.NewParser(syntax.Variant(syntax.LangPOSIX)).Parse(strings.NewReader(command), "")
	if err != nil {
		return err
	}
	env := []string{"HOME=" + filepath.Join(s.root, "home/user")}
	for _, m := range requiredVariable.FindAllStringSubmatch(command, -1) {
		env = append(env, m[1]+"="+strings.ToLower(m[1]))
	}
	runner, err := interp.New(
		interp.Dir(dir), interp.Env(expand.ListEnviron(env...)), interp.StdIO(in, out, io.Discard),
		interp.Params(append([]string{"--"}, args...)...),
		interp.CallHandler(s.prepare), interp.OpenHandler(s.open),
		interp.ExecHandlers(func(interp.ExecHandlerFunc) interp.ExecHandlerFunc { return s.execute }),
	)
	if err != nil {
		return err
	}
	return runner.Run(ctx, script)
}

var (
	requiredVariable = regexp.MustCompile(`\$\{(\w+):\?`)
	absoluteArgument = regexp.MustCompile(`^([\w-]+=)?(/.*)`)
	sedAddress       = regexp.MustCompile(`^/[^\w.]`)
)

// redirect moves an absolute path, which may be the value of an option, into the sandbox.
func (s *sandbox) redirect(arg string) string {
	m := absoluteArgument.FindStringSubmatch(arg)
	if m == nil || strings.HasPrefix(m[2], s.root+"/") {
		return arg
	}
	return m[1] + s.root + m[2]
}

// resolve returns the path of an operand, and whether it is inside the sandbox.
func (s *sandbox) resolve(dir, operand string) (string, bool) {
	if !filepath.IsAbs(operand) {
		operand = filepath.Join(dir, operand)
	}
	operand = filepath.Clean(operand)
	return operand, strings.HasPrefix(operand, s.root+"/")
}

func (s *sandbox) open(ctx context.Context, name string, flag int, mode os.FileMode) (io.ReadWriteCloser, error) {
	if name == os.DevNull {
		return zlogtest.NullFile{}, nil
	}
	s.lock.Lock()
	defer s.lock.Unlock()
	path, inside := s.resolve(interp.HandlerCtx(ctx).Dir, s.redirect(name))
	if !inside {
		return nil, fmt.Errorf("%s is outside the sandbox", name)
	}
	if flag&os.O_CREATE == 0 {
		s.need("", path)
	} else {
		s.writes = true
		s.need("", filepath.Dir(path)+"/")
	}
	return os.OpenFile(path, flag, mode)
}

// prepare replaces a program that runs another one by that program, redirects its paths and provides its inputs.
func (s *sandbox) prepare(ctx context.Context, call []string) ([]string, error) {
	s.lock.Lock()
	defer s.lock.Unlock()
	dir := interp.HandlerCtx(ctx).Dir
	for {
		if !interp.IsBuiltin(call[0]) && !slices.Contains(s.programs, call[0]) {
			s.programs = append(s.programs, call[0])
		}
		if call[0] == s.missing && s.atFailure == nil {
			s.atFailure = s.files()
		}
		if call[0] == s.missing || call[0] == "flock" && s.running {
			return []string{"false"}, nil
		}
		if call[0] == "umask" { // the interpreter lacks this builtin
			return []string{"true"}, nil
		}
		if s.container != nil && isContainerTool(call[0]) {
			return call, nil
		}
		inner := innerCall(call)
		if len(inner) == 0 {
			break
		}
		call = inner
	}
	if s.container != nil {
		s.container.checkHostCall(call)
	}
	call = slices.Clone(call)
	for i := 1; i < len(call); i++ {
		if call[0] != "sed" || !sedAddress.MatchString(call[i]) {
			call[i] = s.redirect(call[i])
		}
	}
	for _, input := range inputsOf(call) {
		s.need(dir, input)
		path, _ := s.resolve(dir, input)
		switch call[0] {
		case "rm":
			s.deleted = append(s.deleted, path)
		case "sed", "truncate":
			s.edited = append(s.edited, path)
		}
	}
	return call, nil
}

// innerCall returns the command that sudo, exec, flock, docker or kubectl runs, or nil.
func innerCall(call []string) []string {
	after := func(word string, skip int) []string {
		if i := slices.Index(call, word); i >= 0 {
			return call[min(len(call), i+1+skip):]
		}
		return nil
	}
	switch call[0] {
	case "sudo":
		if call[1] == "-u" {
			return call[3:]
		}
		return call[1:]
	case "env":
		if len(call) > 1 && !strings.HasPrefix(call[1], "-") {
			return call[1:]
		}
	case "exec":
		return call[1:]
	case "flock":
		return after("-n", 1)
	case "docker":
		if entrypoint := after("--entrypoint", 0); entrypoint != nil {
			return append([]string{entrypoint[0]}, entrypoint[2:]...)
		}
		if script := after("sh", 0); script != nil {
			return append([]string{"sh"}, script...)
		}
		return after("busybox", 0)
	case "kubectl":
		if slices.Contains(call, "--overrides=") { // the pod has no image
			return []string{"false"}
		}
		var pod struct {
			Spec struct{ Containers []struct{ Command []string } }
		}
		if spec, ok := strings.CutPrefix(call[len(call)-1], "--overrides="); ok && json.Unmarshal([]byte(spec), &pod) == nil {
			return pod.Spec.Containers[0].Command
		}
		return after("--", 0)
	}
	return nil
}

// inputsOf returns the files that a call needs, and the directories, which end with a slash.
func inputsOf(call []string) []string {
	var operands []string
	for i := 1; i < len(call); i++ {
		switch arg := call[i]; {
		case arg == "-m" || arg == "-s" && call[0] == "truncate" || arg == "!" || arg == "-czf":
			i += 1 + strings.Count(arg, "!") // skip the option's value, or the negated test
		case !strings.HasPrefix(arg, "-"):
			operands = append(operands, arg)
		}
	}
	if len(operands) == 0 {
		return nil
	}
	last := len(operands) - 1
	switch call[0] {
	case "cp", "mv", "install", "ln":
		return append(operands[:last:last], filepath.Dir(operands[last])+"/")
	case "cd", "rmdir":
		return []string{operands[last] + "/"}
	case "mkdir", "tee", "touch":
		return []string{filepath.Dir(operands[last]) + "/"}
	case "gzip", "sed", "truncate":
		return operands[last:]
	case "tar": // -C DIR -czf ARCHIVE MEMBER...
		inputs := []string{filepath.Dir(call[slices.Index(call, "-czf")+1]) + "/"}
		for _, member := range operands[1:] {
			inputs = append(inputs, filepath.Join(operands[0], member))
		}
		return inputs
	case "rm":
		return operands
	case "test":
		if slices.Contains([]string{"-e", "-f", "-s"}, call[1]) {
			return operands
		}
	}
	return nil
}

// need creates an input that does not exist yet, if the sandbox provides them.
func (s *sandbox) need(dir, input string) {
	path, inside := s.resolve(dir, input)
	isDir := strings.HasSuffix(input, "/") || strings.HasSuffix(input, "/.")
	if info, err := os.Stat(path); !s.provide || !inside || err == nil && (info.IsDir() || !isDir) {
		return
	}
	name := strings.TrimPrefix(path, s.root+"/")
	if isDir {
		name += "/"
	}
	s.inputs = append(s.inputs, name)
	s.create(name)
}

// execute runs a nested shell or a file tool. Any other program prints a line and succeeds.
func (s *sandbox) execute(ctx context.Context, call []string) error {
	hc := interp.HandlerCtx(ctx)
	if call[0] == "sh" && len(call) > 2 && call[1] == "-c" {
		return s.shell(ctx, call[2], hc.Dir, hc.Stdin, hc.Stdout, call[min(4, len(call)):])
	}
	if s.container != nil && isContainerTool(call[0]) {
		return s.container.call(ctx, call)
	}
	if slices.Equal(call, []string{"cat"}) && hc.Stdin != nil {
		_, err := io.Copy(hc.Stdout, hc.Stdin)
		return err
	}
	if !slices.Contains(fileTools, call[0]) {
		fmt.Fprintln(hc.Stdout, call[0])
		return nil
	}
	for _, arg := range call[1:] {
		if path, inside := s.resolve(hc.Dir, arg); !inside && (call[0] != "sed" || !sedAddress.MatchString(arg)) {
			return fmt.Errorf("%s is outside the sandbox", path)
		}
	}
	var stderr bytes.Buffer
	tool := exec.CommandContext(ctx, call[0], call[1:]...)
	tool.Dir, tool.Stdout, tool.Stderr = hc.Dir, hc.Stdout, &stderr
	if call[0] == "tee" || call[0] == "tar" {
		tool.Stdin = hc.Stdin
	}
	err := tool.Run()
	s.lock.Lock()
	defer s.lock.Unlock()
	s.writes = true
	if s.output.Write(stderr.Bytes()); err != nil {
		return interp.ExitStatus(1)
	}
	return nil
}
