# Repairs of the owner of files at a logged path. Their directory may be shared, as /etc is, so none changes
# everything in it.
version: 1

captures:
  # A file that a router may not open, unless it is in the directory of the package or the image.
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
  - id: recipe-give-router-file
    title: Let a router use a file outside its own directory
    purpose: repair
    steps:
      - repair: >-
          Copy {file|the file in the error} to the router's own directory, readable only by its user, and put the new
          path in its configuration. Repeat the copy whenever the original is renewed.
        run-on: the router's host
        warning: do not change the owner of the original, which other software may use.
        if: {text: [open /etc/ssl/, open /etc/pki/, open /etc/letsencrypt/, open /usr/]}
      - repair: >-
          Make the router's user the owner of {file|the file in the error}, unless other software uses that file. In
          that case, configure a copy instead.
        command: '@give-to-service ziti-router {file|the file in the error}'
        run-on: the router's host
        warning: other software can lose access to a file or directory whose owner changes.
        expect: >-
          no error. That user must also be able to enter its directory and, if the file does not exist yet, to write
          there.
        if: {not-text: [open /etc/ssl/, open /etc/pki/, open /etc/letsencrypt/, open /usr/]}
