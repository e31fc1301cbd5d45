# Errors from the environment in which a process runs.
version: 1

reasons:
  - id: no-terminal
    summary: the process has no terminal
    owner: self
    texts:
      - 'open /dev/tty: no such device or address'
      - could not open a new TTY
      - inappropriate ioctl for device
    meaning: The command needs a terminal, but it was started without one, as by a service manager.
    causes:
      - cause: '`zrok share` or `zrok access` was started without `--headless`.'
        if: {program: zrok}
    steps:
      - repair: Start `zrok share` and `zrok access` with `--headless`.
        if: {program: zrok}
      - repair: Pass every value as an option, so that the command does not prompt, or give it a terminal.

  - id: user-unknown
    summary: the user ID has no account
    owner: self
    texts:
      - 'user: unknown userid %d'
      - 'user: Current requires cgo or $USER'
    meaning: The process runs under a user ID that has no entry in /etc/passwd, as is common in containers.
    steps:
      - check: Check whether the user ID has an account on the host or in the container.
        command: getent passwd {.uid|the numeric user ID of the process}
        expect: one line. No output means that it does not exist.
      - repair: >-
          Run the process as a user that exists there, or create an account with that ID (`useradd -u`). For a
          container, add the account to its image.

  - id: config-key-missing
    summary: a required key is missing
    owner: operator
    texts:
      - 'required configuration value [%s] is missing' # openziti/identity
    causes:
      - cause: The configuration file does not set that key.
        confirmed-by: required configuration value
    steps:
      - repair: Add the key that the error names to the configuration file.
        command: '@change-config'
