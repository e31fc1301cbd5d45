# Failures that come before a program starts, so that it cannot log them itself.
version: 1

signatures:
  - id: shared-library-missing
    title: 'Process cannot start: a shared library cannot be loaded'
    category: process
    severity: critical
    program: common
    texts:
      - 'error while loading shared libraries: %s' # glibc
      - '%s: cannot open shared object file' # glibc, also through dlopen
      - 'Error loading shared library %s' # musl
      - 'dyld%s: Library not loaded: %s' # macOS
    capture:
      library:
        - {field: msg, regex: '([\w.+-]+): cannot open shared object file'}
        - {field: msg, regex: '(?:loading shared library|Library not loaded:) ([^\s:]+)'}
    meaning: The program or the SDK's native library needs {library|a library}, which the dynamic loader could not load.
    steps:
      - repair: >-
          Install the system package that provides {library|the missing library}. In a container, add it to the image.
          To find the package, give the library's name to `apt-file search` or `dnf provides`.
        run-on: the affected host
      - confirm: Start the program, and confirm that it stays up.

  - id: program-loader-missing
    title: 'Process cannot start: its dynamic loader or interpreter is missing'
    category: process
    severity: critical
    program: common
    texts:
      - 'cannot execute: required file not found' # bash 5.2
      - 'bad ELF interpreter: No such file or directory' # bash on Red Hat systems
      - 'bad interpreter: No such file or directory' # bash
    meaning: >-
      The file itself exists. A binary names the loader of the architecture and C library that it was built for, and a
      script names its interpreter in its first line.
    steps:
      - check: Check what the file was built for, and compare it with `uname -m`.
        command: file -L {.file|the path of the program}
        expect: an architecture and an `interpreter` path, or a type of script.
        run-on: the affected host
      - case: it is a binary
        repair: >-
          Install the build for this architecture and C library. A build for glibc does not run on a musl system, such
          as Alpine.
      - case: it is a script
        repair: Install its interpreter, and convert any CRLF line endings to LF.
      - confirm: Start the program, and confirm that it runs.
    samples:
      match:
        - '{"level":"error","msg":"bash: ./ziti: cannot execute: required file not found","time":"2026-11-22T20:02:53.424Z"}'
      no-match:
        - '{"level":"error","msg":"bash: ./ziti: No such file or directory","time":"2026-11-22T20:02:53.424Z"}'

  - id: shared-library-too-old
    title: 'Process cannot start: the C library (glibc) is too old'
    category: process
    severity: critical
    program: common
    texts:
      - "%s: version `GLIBC%s' not found" # glibc; also GLIBCXX
    capture:
      needed: {field: msg, regex: 'version `(GLIBC[\w.]+)'' not found'}
    meaning: >-
      The program was built against {needed|a library version}, which the system or container image does not
      have.
    steps:
      - case: the program came with a container image
        repair: Use a different image tag, preferably a later one, and recreate the container.
      - case: otherwise
        repair: >-
          Install the package built for this distribution and release, or move to a newer system. `ldd --version`
          shows the system's glibc version.
      - confirm: Start the program, and confirm that it stays up.

  - id: shared-library-symbol-missing
    title: 'Process cannot run: a shared library is missing a symbol'
    category: process
    severity: critical
    program: common
    texts:
      - 'Error relocating %s: symbol not found' # musl
      - 'symbol lookup error: %s: undefined symbol' # glibc
    meaning: The program was built against a different version of a shared library, or against a different C library.
    causes:
      - cause: A build for glibc is running on a musl system, such as Alpine.
        if: {text: [Error relocating]}
      - cause: The installed library is older than the one that the program was built against.
    steps:
      - repair: Install the build for this distribution and release. In a container, use a matching base image.
    samples:
      match:
        - '{"level":"error","msg":"Error relocating /usr/local/lib/libziti.so: __strftime_chk: symbol not found","time":"2026-11-22T20:02:53.424Z"}'

  - id: helm-failed
    title: Helm could not install or upgrade the release
    category: deployment
    severity: error
    program: deployment
    symptom: true
    texts:
      - 'Error: INSTALLATION FAILED: %s' # helm 3
      - 'Error: UPGRADE FAILED: %s' # helm 3
      - 'YAML parse error on %s/templates/%s: %s' # helm 3
    meaning: If Helm had begun to apply the release when it stopped, the release may be incomplete.
    causes:
      - id: yaml-parse-error
        cause: A template of the chart rendered invalid YAML, because of a value or a bug in that chart version.
        if: {text: [YAML parse error on]}
      - id: local-file
        cause: A file that the command names is not on the host where Helm runs.
        if: {text: ['FAILED: open … no such file or directory', '--set-file data: open … no such file or directory']}
    steps:
      - repair: Correct that path in the command. A relative path starts at your current directory.
        for: local-file
      - check: Render the chart with your values, and read the line that the error names.
        command: helm template --debug openziti/{.chart} --version {.chart-version|the chart version} -f {.values|your values file}
        expect: the invalid YAML, under a `Source` comment that names the template.
        for: yaml-parse-error
      - case: that line comes from your values
        repair: Correct the value's type or indentation.
        for: yaml-parse-error
      - case: otherwise
        repair: Use another version of the chart. `helm search repo openziti --versions` lists them.
        warning: do not downgrade an existing controller; an older version may not open its database.
        for: yaml-parse-error
      - check: Check the state of the release.
        command: helm list --all-namespaces --deployed --failed --pending
        expect: '`failed` or `pending` if Helm had begun to apply the release.'
        for: not yaml-parse-error
      - check: Check the recent events in the release's namespace.
        command: kubectl -n {.namespace|the namespace of the release} get events --sort-by=.lastTimestamp
        expect: a Warning that names the failing object and the reason. Pass it to `zlog explain` for its repair.
        for: not yaml-parse-error
      - confirm: Rerun the Helm command, and confirm that it reports `deployed`.
