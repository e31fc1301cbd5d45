# Repairs of the owner of files at a logged path. Their directory may be shared, as /etc is, so none changes
# everything in it.
version: 1

clues:
  files:
    denied:
      - '\b(?:open|l?stat|mkdir|chdir|chmod|truncate|read|write|remove) (/[^:"\\\n]*): (?:[Pp]ermission denied|operation not permitted)'
    kinds: # a path of no kind, such as /data, may be anyone's
      - {kind: packaged, pattern: '^/var/lib/(?:private/)?ziti-(?:controller|router)/'}
      - {kind: own, pattern: '^/opt/openziti/etc/identities/|^/usr/local/(?:etc|var)/[^/]*(?:ziti|zrok)'}
      # The system's directories, programs and certificates, even if they are named after OpenZiti.
      - {kind: shared, pattern: '^/(?:s?bin|boot|dev|lib\d*|nix|proc|root|snap|sys|usr|System|opt/openziti/(?:etc|share))(?:/|$)'}
      - {kind: shared, pattern: '^/(?:etc|home|media|mnt|opt|run|srv|tmp|var|opt/openziti|(?:home|Users)/[^/]+)?$'}
      - {kind: shared, pattern: '/(?:s?bin|letsencrypt|\.acme\.sh|\.?caddy|\.ssh|\.gnupg|systemd)(?:/|$)|\.(?:sh|bash|so|sock)$'}
      - {kind: shared, pattern: '^(?:/private)?/etc/(?:ssl|pki)(?:/|$)'}
      # Files that only OpenZiti has.
      - {kind: own, pattern: '(?:/(?:raft|ctrl|ctrl-ha|bbolt)\.db|/endpoints(?:\.yml)?|\.proto\.gzip|\.cas)$|^/etc/[^/]+\.cert$'}
      # Where each program has a directory, only OpenZiti's is its own.
      - {kind: own, pattern: '(?i)^/(?:etc|run|var|var/(?:lib|log|opt|run)|(?:home|Users)/.+)/[^/]*(?:ziti|zrok)'}
      - {kind: shared, pattern: '^/(?:etc|home|private|run|var|Library|Users)(?:/|$)'}
      # Elsewhere, whatever is named after OpenZiti, and the types of file that its configuration names.
      - {kind: own, pattern: '(?i)ziti|zrok|\.(?:ce?rt|key|pem|db|json|jwt|ya?ml|log)$'}

captures:
  # A file that a router may not open, unless it is in the directory of the package or the image.
  denied-router-file:
    - {field: text, regex: '\bopen (?:(?:/var/lib(?:/private)?)?/ziti-router/[^:"]+|(/[^:"]+)): permission denied'}

actions:
  - name: give-to-service # -h spares the target of a link, which may be a file of the system
    args: [unit, file]
    command: 'sudo chown -h "${SERVICE_USER:?the user that the service runs as}" {file}'
    also: [macos]
    by-name: true
    forms:
      - {in: docker, first: ziti-edge-tunnel, command: '@give-to-tunneler {file}'}
      - {in: docker, command: '@give-files {unit} {file}', note: 'The image runs as user 2171, unless the Compose file sets `ZIGGY_UID`.'}
      - {in: kubernetes, command: '@set-volume-group {unit}'}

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
  - id: recipe-give-file
    title: Let a service use a file to which it was denied access
    purpose: repair
    inline: true
    steps:
      - repair: Give {file|the file} the owner of the service's data directory.
        command: '@give-file {file.packaged|the data directory} {file|the file in the error}'
        run-on: '{node|the affected host}'
        expect: >-
          no error, unless the file does not exist yet. The service's user must also own the data directory and the
          directories in it.
        if: {known: file.packaged}
      - repair: >-
          Make the service's user the owner of {file|the file}. If it is a link, or other software uses it, configure a
          copy instead.
        command: '@give-to-service {unit|the systemd unit of the process} {file|the file in the error}'
        run-on: '{node|the affected host}'
        warning: its former owner can lose access. Do not make a private key world-readable instead.
        if: {known: file.own}
      - repair: >-
          If the file is yet to be created, or that user cannot enter its directory, change the directory's owner too,
          unless other software uses it.
        command: '@give-to-service {unit|the systemd unit of the process} {file.parent|its directory}'
        run-on: '{node|the affected host}'
        if: {known: file.parent.own, unknown: [file.shared, file.packaged], only-for: [package, docker, macos]}
      - repair: >-
          If the file is yet to be created, or that user cannot enter its directory, configure a path in a directory
          that only this service uses, and move any existing file there.
        run-on: '{node|the affected host}'
        if: {known: file.own, unknown: file.parent.own}
      - repair: >-
          If the configuration names this path, copy {file|the file} to the service's own directory, readable only by
          its user, and configure the copy. Repeat that whenever other software renews the original. Otherwise, restore
          the path's usual mode, or lift the restriction on the service.
        run-on: '{node|the affected host}'
        warning: do not change the owner of the original, which the system or other software may use.
        if: {known: file.shared}
      - repair: >-
          If only this service uses {file|the file}, make the service's user its owner. A relative path starts at the
          service's working directory.
        command: '@give-to-service {unit|the systemd unit of the process} "${BLOCKED:?its absolute path}"'
        run-on: '{node|the affected host}'
        warning: never change a system directory or a shared file. Do not make a private key world-readable.
        if: {unknown: [file.own, file.shared, file.packaged]}

  - id: recipe-give-router-file
    title: Let a router use a file outside its own directory
    purpose: repair
    inline: true
    steps:
      - recipe: recipe-give-file
        with: {file: '{file}', unit: ziti-router, node: the router's host}
