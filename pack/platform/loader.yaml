# Failures that come before a program starts, so that it cannot log them itself.
version: 1

signatures:
  - id: shared-library-missing
    title: 'Process cannot start: a shared library is missing'
    category: process
    severity: critical
    program: common
    texts:
      - 'error while loading shared libraries: %s' # glibc
      - '%s: cannot open shared object file' # glibc, also through dlopen
      - 'Error loading shared library %s' # musl
      - 'dyld%s: Library not loaded: %s' # macOS
    meaning: The dynamic loader did not find a library that the program or the SDK's native library is linked against.
    steps:
      - do: List the libraries that are not found.
        command: ldd {.binary|the path of the program or library} | grep 'not found'
      - do: Install the system package that provides the missing library.

  - id: shared-library-too-old
    title: 'Process cannot start: the C library (glibc) is too old'
    category: process
    severity: critical
    program: common
    texts:
      - "%s: version `GLIBC%s' not found" # glibc; also GLIBCXX
      - 'Error relocating %s: symbol not found' # musl
      - 'symbol lookup error: %s: undefined symbol' # glibc
    meaning: >-
      The dynamic loader cannot start the program, because the system's or the container image's libraries lack a
      version or symbol that it was built against.
    steps:
      - do: Check the version of the system's C library.
        command: ldd --version
      - do: Use a build for this distribution, or an image or system with a newer C library.

  - id: helm-failed
    title: Helm could not install or upgrade the release
    category: deployment
    severity: error
    program: deployment
    symptom: true
    texts:
      - 'Error: INSTALLATION FAILED: %s' # helm 3
      - 'Error: UPGRADE FAILED: %s' # helm 3
    meaning: Helm stopped with an error, and the release may be partly applied.
    steps:
      - do: Check the state of the release.
        command: helm list --all --all-namespaces
      - do: Check the recent events in the release's namespace.
        command: kubectl -n {.namespace|the namespace of the release} get events --sort-by=.lastTimestamp
