# What C libraries and Android print when native code aborts or crashes. Most of it has no log prefix.
version: 1

signatures:
  - id: native-abort
    title: Process aborted in native code
    resolved-headline: Process aborted in native code and has restarted
    category: process
    layer: process
    severity: critical
    program: common
    effect: crashed
    texts:
      - 'OpenSSL internal error: %s' # OPENSSL_die in crypto/cryptlib.c
      - "Assertion `%s' failed." # glibc
      - 'Assertion failed: %s' # musl, macOS and Windows
      - 'free(): double free detected in tcache %s' # glibc malloc/malloc.c, like the following
      - 'double free or corruption (%s)'
      - 'free(): invalid pointer'
      - 'free(): invalid size'
      - 'free(): invalid next size'
      - 'free(): corrupted unsorted chunks'
      - 'malloc(): corrupted top size'
      - 'malloc(): invalid size'
      - 'malloc(): memory corruption'
      - 'malloc(): unaligned %s chunk detected'
      - 'malloc(): unsorted double linked list corrupted'
      - 'malloc_consolidate(): %s'
      - 'munmap_chunk(): invalid pointer'
      - 'realloc(): invalid %s'
      - corrupted size vs. prev_size
      - corrupted double-linked list
      - '*** stack smashing detected ***'
      - '*** buffer overflow detected ***'
      - Aborted (core dumped) # a shell
      - 'Fatal signal 6 (SIGABRT), code %s' # Android's bionic/debuggerd
    meaning: >-
      A library detected corrupt memory or a failed assertion, and aborted the process. All of its connections
      dropped.
    resolved-meaning: >-
      A library detected corrupt memory or a failed assertion, and aborted the process. Its connections dropped.
    causes:
      - cause: The process hit a bug, which may be fixed in a later version.
    steps:
      - restore: Check whether the process has restarted, and start it if not.
        command: systemctl status 'ziti*'
        expect: '`active (running)`. Otherwise, run `sudo systemctl start <unit>`.'
        run-on: '{.at|the affected host}'
        for: stopped
      - prevent: Upgrade to the latest version. If that also aborts, report the message and the log lines before it.
        upgrades: affected-node
    samples:
      match:
        - '{"level":"error","msg":"crypto/mem.c:77: OpenSSL internal error: refcount error"}'
        - '{"level":"error","msg":"double free or corruption (!prev)"}'

  - id: android-app-crashed
    title: Android app crashed in native code
    category: process
    layer: process
    severity: critical
    program: common
    effect: crashed
    texts: # Android's bionic/debuggerd
      - 'Fatal signal %s (SIG%s), code %s'
    meaning: The app made an invalid memory access or was sent a fatal signal, and its tunnel stopped.
    causes:
      - cause: The app hit a bug, which may be fixed in a later version.
    steps:
      - prevent: Update the app, and open it again.
      - prevent: If the updated app also crashes, save the stack trace for a bug report.
        command: adb logcat -b crash -d
        run-on: a computer that is connected to the device
    samples:
      match:
        - '03-02 08:00:01.250  4100  4122 F libc    : Fatal signal 11 (SIGSEGV), code 1 (SEGV_MAPERR), fault addr 0x10 in tid 4122 (worker), pid 4100 (openziti.mobile)'
