# Repairs of the owner of files at a logged path. A file that the service writes is its own wherever it is, but one that
# it only reads may be another program's, and the directory of either may be shared, as /etc is.
version: 1

clues:
  files:
    denied:
      - '\b(?:open|l?stat|mkdir|chdir|chmod|truncate|read|write|remove) (/[^:"\\\n]*): (?:[Pp]ermission denied|operation not permitted)'
    kinds: # a path of no kind, such as /data, may be anyone's
      - {kind: shared, unit: ziti-router, pattern: '^(?:/var/lib(?:/private)?)?/ziti-controller(?:/|$)'}
      - {kind: shared, unit: ziti-controller, pattern: '^(?:/var/lib(?:/private)?)?/ziti-router(?:/|$)'}
      - {kind: packaged, pattern: '^((?:/var/lib(?:/private)?)?/ziti-(?:controller|router))(?:/|$)'} # or an image's volume
      # Directories that many programs use, but not what is in them.
      - {kind: well-known, pattern: '^/(?:s?bin|boot|dev|home|lib\d*|media|mnt|opt|root|run|srv|tmp|(?:home|Users)/[^/]+)?$'}
      - {kind: well-known, pattern: '^/(?:etc|var|usr(?:/local)?|opt/openziti)(?:/(?:s?bin|cache|db|etc|lib|lib/private|local|log|opt|pki|run|share|spool|ssl|tmp|var))?$'}
      - {kind: own, pattern: '^/opt/openziti/etc/identities/|^/usr/local/(?:etc|var)/[^/]*(?:ziti|zrok)'}
      # The system's directories, programs and certificates, even if they are named after OpenZiti.
      - {kind: shared, pattern: '^/(?:s?bin|boot|dev|lib\d*|nix|proc|root|snap|sys|usr|System|opt/openziti/(?:etc|share))(?:/|$)'}
      - {kind: shared, pattern: '/(?:s?bin|letsencrypt|\.acme\.sh|\.?caddy|\.ssh|\.gnupg|systemd)(?:/|$)|\.(?:sh|bash|so|sock)$'}
      - {kind: shared, pattern: '^(?:/private)?/etc/(?:ssl|pki)(?:/|$)'}
      # Files that only OpenZiti has.
      - {kind: own, pattern: '(?:/(?:raft|ctrl|ctrl-ha|bbolt)\.db|/endpoints(?:\.yml)?|\.proto\.gzip|\.cas|\.cert)$'}
      # Where each program has a directory, only OpenZiti's is its own.
      - {kind: own, pattern: '(?i)^/(?:etc|run|var|var/(?:lib|log|opt|run)|(?:home|Users)(?:/.+)?)/[^/]*(?:ziti|zrok)'}
      - {kind: shared, pattern: '^/(?:etc|home|private|run|var|Library|Users)(?:/|$)'}
      # Elsewhere, whatever is named after OpenZiti, and the types of file that its configuration names.
      - {kind: own, pattern: '(?i)ziti|zrok|\.(?:ce?rt|key|pem|db|json|jwt|ya?ml|log)$'}

captures:
  # Only for users' rules, which may use this released name. The pack uses {.denied-file}.
  denied-router-file:
    - {field: text, regex: '\bopen (?:(?:/var/lib(?:/private)?)?/ziti-router/[^:"]+|(/[^:"]+)): permission denied'}

actions:
  - name: give-to-service
    args: [unit, file]
    command: 'sudo chown "${SERVICE_USER:?the user that the service runs as}" {file}'
    also: [macos]
    by-name: true
    forms:
      - {in: docker, command: '@give-files {unit} {file}', note: 'The image runs as user 2171, unless the Compose file sets `ZIGGY_UID`.'}
      - {in: kubernetes, command: '@set-volume-group {unit}'}

  - name: give-path # to the owner of the data directory, since a 1.x package has no account while its unit is down
    args: [unit, datadir, path]
    command: 'sudo chown --reference={datadir}/ {path}'
    by-name: true
    forms:
      - {in: docker, first: ziti-edge-tunnel, command: '@give-to-tunneler {path}'}
      - {in: docker, command: '@give-files {unit} {path}'}
      - {in: kubernetes, command: '@set-volume-group {unit}'}
      - {in: macos, command: '@give-to-service {unit} {path}'}

  - name: create-directory # without -p, so that an existing directory keeps its owner
    args: [user, directory]
    command: sudo sh -c 'mkdir "$2" && chown "$1" "$2"' sh {user} {directory}
    also: [macos]
    by-name: true
    forms:
      - in: docker
        command: |-
          docker compose run --rm --no-deps --user root --entrypoint sh {compose|the Compose service} \
            -c 'mkdir "$2" && chown "$1" "$2"' sh {user} {directory}
      - {in: kubernetes, command: '@set-volume-group any'}

  - name: give-raft-files-only # in a directory that must keep its owner
    args: [directory]
    command: |-
      sudo chown -R --reference=/var/lib/ziti-controller/ {directory}/raft.db \
        {directory}/ctrl-ha.db {directory}/snapshots
    by-name: true
    forms:
      - {in: docker, command: '@give-files ziti-controller -R {directory}/raft.db {directory}/ctrl-ha.db {directory}/snapshots'}
      - {in: kubernetes, command: '@set-volume-group ziti-controller'}

  - name: give-raft-files # to the owner of their directory; some may not exist yet
    args: [directory]
    command: |-
      sudo chown -R --reference={directory} {directory}/raft.db \
        {directory}/ctrl-ha.db {directory}/snapshots
    also: [macos]
    by-name: true
    forms:
      - in: docker
        command: |-
          docker compose run --rm --no-deps --user root --entrypoint sh {compose|the Compose service} \
            -c 'cd "$1" && chown 2171 . && chown -R 2171 raft.db ctrl-ha.db snapshots' sh {directory}
        note: The image runs as user 2171, unless the Compose file sets `ZIGGY_UID`.
      - {in: kubernetes, command: '@set-volume-group ziti-controller'}

recipes:
  # With `any-file`, the path need not come from the configuration, so the caller has the step for a shared one.
  # With `by-user`, the reader names the user, because the service may have no data directory to take the owner from.
  - id: recipe-give-file
    title: Let a service use a file to which it was denied access
    purpose: repair
    inline: true
    steps:
      - repair: Give everything in {file.packaged|the data directory} back to the service user.
        command: '@give-directory {unit|the systemd unit of the process} {file.packaged|the data directory}/'
        run-on: '{node|the affected host}'
        expect: no error. If the file is a link to another program's file, configure a copy of that instead.
        if: {known: file.packaged}
      - repair: >-
          Make the service user the owner of {file|the file}. If other software uses it, or the file that it links to,
          configure a copy instead.
        command: '@give-path {unit|the systemd unit of the process} {datadir|a directory that the service user owns} {file|the file in the error}'
        run-on: '{node|the affected host}'
        warning: its former owner can lose access. Do not make a private key world-readable instead.
        if: {known: file.own, unknown: by-user}
      - repair: Do the same for each directory in the path that the user cannot enter, or must create the file in.
        command: '@give-path {unit|the systemd unit of the process} {datadir|a directory that the service user owns} "${BLOCKED:?that directory}"'
        run-on: '{node|the affected host}'
        warning: never change a system, home or shared directory. Configure a path outside it instead.
        if: {known: file.own, unknown: by-user, only-for: [package, docker, macos]}
      - repair: >-
          Copy {file|the file} to the service's own directory, with its key if it is a certificate. Give the copies to
          the service user, with mode 600, and configure their paths. Repeat that if other software renews them.
        command: '@change-file'
        run-on: '{node|the affected host}'
        warning: do not change the owner of the original, which other software may use.
        if: {known: [file.shared, file.well-known], unknown: any-file}
      - repair: >-
          Make the service user the owner of each part of {file|the path} that is closed to it. If other software uses
          the file, or the file that it links to, configure a copy instead.
        command: '@give-path {unit|the systemd unit of the process} {datadir|a directory that the service user owns} "${BLOCKED:?the absolute path of that part}"'
        run-on: '{node|the affected host}'
        warning: never change a system, home or shared directory. Do not make a private key world-readable.
        if: {unknown: [file.own, file.shared, file.well-known, file.packaged, by-user]}
      - repair: >-
          Make the service user the owner of {file|the file in the error}, and let that user enter its directory, or
          write there if the file is new. If other software uses it, or the file that it links to, configure a copy
          instead.
        command: '@give-to-service {unit|the systemd unit of the process} {file|the file in the error}'
        run-on: '{node|the affected host}'
        warning: other software can lose access to a file or directory whose owner changes.
        expect: >-
          no error. If a 1.x package's user is "invalid", use the ID from `sudo stat -c %u /var/lib/{unit|UNIT}/`.
        if: {known: by-user, unknown: [file.shared, file.well-known, file.packaged]}

  - id: recipe-give-router-file
    title: Let a router use a file to which it was denied access
    purpose: repair
    inline: true
    steps:
      - recipe: recipe-give-file
        with: {file: '{file}', unit: ziti-router, by-user: 'yes', node: "{node|the router's host}"}
