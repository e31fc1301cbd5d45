# Actions that reach a component's files; see actions.yaml. They rely on these facts about upstream's images and charts:
# - The controller's and the router's image run as user 2171, and have coreutils, util-linux and vi, but no openssl.
# - A pod's first container is the component. Its paths exist only in a pod with the same mounts.
# - The output of a container's main process goes to its log, even in a temporary one. That of `exec` does not.
# - `kubectl run -i` shows only what a pod prints after kubectl has attached, so the pod first waits for its input.
version: 1

actions:
  - name: in-data # works even if the controller or router is down
    args: [...command]
    command: 'sudo {command}'
    also: [macos]
    forms:
      - in: docker
        command: |-
          docker compose run --rm --no-deps -T --entrypoint env {compose|the Compose service} \
            {command}
      - {in: kubernetes, input: true, command: '@beside-deployment {command}'}
      - {in: kubernetes, command: "echo | @beside-deployment sh -c 'read -r _ && exec \"$@\"' sh {command}"}

  - name: beside-deployment # on the node of its pod, if there is one, because only one node can attach the volume
    args: [...command]
    forms:
      - in: kubernetes
        command: |-
          kubectl -n {namespace|the namespace} run ziti-files --rm -iq --restart=Never \
            --image=unset --override-type=strategic --overrides="$(
              kubectl -n {namespace|the namespace} get deployment/{deployment|the deployment name} -o json |
              jq '.spec | {spec: ((.template.spec | {securityContext, imagePullSecrets, volumes,
                containers: [.containers[0] | {name: "ziti-files", image, volumeMounts}]}) +
                {affinity: {podAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [
                  {weight: 100, podAffinityTerm: {labelSelector: .selector,
                    topologyKey: "kubernetes.io/hostname"}}]}}})}')" \
            --command -- {command}

  - name: in-identities # the same for a tunneler, which may have no deployment
    args: [...command]
    command: 'sudo {command}'
    also: [macos]
    forms:
      - {in: docker, command: '@in-data {command}'}
      - {in: kubernetes, input: true, command: '@beside-pod {command}'}
      - {in: kubernetes, command: "echo | @beside-pod sh -c 'read -r _ && exec \"$@\"' sh {command}"}

  - name: beside-pod
    args: [...command]
    forms:
      - in: kubernetes
        command: |-
          kubectl -n {namespace|the namespace} run ziti-files --rm -iq --restart=Never \
            --image=unset --override-type=strategic --overrides="$(
              kubectl -n {namespace|the namespace} get pod/{pod|the pod name} -o json |
              jq '.spec | {spec: {nodeName, securityContext, imagePullSecrets, volumes,
                containers: [.containers[0] | {name: "ziti-files", image, volumeMounts}]}}')" \
            --command -- {command}

  - name: inside # shorter than in-data, for a controller or router that is running
    args: [...command]
    command: 'sudo {command}'
    also: [macos]
    forms:
      - {in: docker, command: '{tool} exec {container|the container name} {command}'}
      - {in: kubernetes, command: 'kubectl -n {namespace|the namespace} exec deployment/{deployment|the deployment name} -- {command}'}

  - name: on-host # for the operator's own files, which are outside any container
    args: [...command]
    command: '{command}'
    also: [docker, kubernetes, macos]

  - name: as-package-root # for files that only the Linux package has
    args: [...command]
    command: 'sudo {command}'
    forms:
      - {in: docker, omit: true}
      - {in: kubernetes, omit: true}

  - name: df
    args: [...options]
    command: 'df {options}'
    also: [macos]
    forms:
      - {in: docker, command: '@in-data df {options}'}
      - {in: kubernetes, command: '@inside df {options}'}

  - name: du
    args: [directory]
    command: 'sudo du -xhH --max-depth=2 {directory}'
    also: [macos]
    forms:
      - {in: docker, command: '@in-data du -xhH --max-depth=2 {directory}'}
      - {in: kubernetes, command: '@inside du -xhH --max-depth=2 {directory}'}

  - name: show-mount
    args: [path]
    command: 'sudo findmnt -T {path}' # a 1.x package's data is below /var/lib/private
    forms:
      - {in: docker, command: '@in-data findmnt -T {path}'}
      - {in: kubernetes, command: '@in-data findmnt -T {path}'}

  - name: remount
    args: [path]
    command: |-
      sudo findmnt -T {path} &&
      target=$(sudo findmnt -no target -T {path}) &&
      sudo mount -o remount,rw "$target"
    forms:
      - in: docker
        command: docker compose up -d {compose|the Compose service}
        note: >-
          First remove any `:ro` from the volume in the Compose file, or remount the host's file system that holds it;
          `docker inspect` shows its Source.
      - in: kubernetes
        command: |-
          kubectl -n {namespace|the namespace} get pod/{pod|the pod name} -o json |
            jq '.spec | .volumes, .containers[0].volumeMounts'
        note: The command shows whether the pod asks for `readOnly`. If not, repair the storage behind its claim.

  - name: trace-path
    args: [path]
    command: 'sudo namei -l {path}'
    forms:
      - {in: docker, command: '@in-data namei -l {path}'}
      - {in: kubernetes, command: '@in-data namei -l {path}'}

  - name: find-holder # a container sees neither the processes of another nor those of its host
    args: [path]
    command: 'sudo fuser -v {path}'
    also: [macos]
    by-name: true
    forms:
      - in: docker
        command: docker ps --no-trunc --filter volume={volume|the volume that has the file}
        expect: a second container that uses the volume. With only one, `docker top` lists its processes.
      - in: kubernetes
        command: 'kubectl -n {namespace|the namespace} describe pvc {claim|the volume claim}'
        expect: a second pod under "Used By". With only one, look for a second process in that pod.

  - name: find-databases
    command: sudo find / -xdev -name "*.db" -size +32k 2>/dev/null
    also: [docker, macos]
    forms:
      - {in: kubernetes, command: '@in-data ls -lR /persistent'}

  - name: show-volumes # of a tunneler, without its variables, which may hold a private key
    command: docker inspect "${MY_CONTAINER:?the container name}" | grep -E '"(Mounts|Source|Destination)"'
    also: [docker]
    by-name: true
    forms:
      - in: kubernetes
        command: |-
          kubectl -n {namespace|the namespace} get pod/{pod|the pod name} -o json |
            jq '.spec | .volumes, .containers[0].volumeMounts'
        expect: a `mountPath` of /ziti-edge-tunnel. If the identity's volume is missing, mount it there.

  - name: list-identities
    command: sudo ls -l /opt/openziti/etc/identities
    forms:
      - {in: docker, command: '@in-identities ls -l /ziti-edge-tunnel'}
      - {in: kubernetes, command: '@in-identities ls -l /ziti-edge-tunnel'}

  - name: inspect-identities # their owners, and the free space
    command: sudo ls -la /opt/openziti/etc/identities; df -h /opt/openziti/etc/identities
    forms:
      - {in: docker, command: "@in-identities sh -c 'id; ls -la /ziti-edge-tunnel; df -h /ziti-edge-tunnel'"}
      - {in: kubernetes, command: "@in-identities sh -c 'id; ls -la /ziti-edge-tunnel; df -h /ziti-edge-tunnel'"}

  # A file that a temporary container moves out of its volume is lost, so this renames it there.
  - name: move-identity
    args: [file, directory]
    command: 'sudo mv {file} {directory}'
    also: [macos]
    by-name: true
    forms:
      - in: docker
        command: '@in-identities mv -n {file} {file}.old'
        note: In a container, renaming it keeps it on the volume.
      - in: kubernetes
        command: '@in-identities mv -n {file} {file}.old'
        note: In a pod, renaming it keeps it on the volume.

  - name: edit-identity # on a host, it only makes the backup
    args: [file]
    command: 'sudo cp -pn {file} {file}.old'
    also: [macos]
    by-name: true
    forms:
      - in: docker
        command: |-
          umask 077 &&
          @read-secret {file} > identity.json &&
          cp identity.json "identity-$(date +%s).old" &&
          vi identity.json &&
          test -s identity.json &&
          @in-identities sh -c 'cat > "$1"' sh {file} < identity.json
      - in: kubernetes
        command: |-
          umask 077 &&
          kubectl -n {namespace|the namespace} exec pod/{pod|the pod name} -- cat {file} > identity.json &&
          cp identity.json "identity-$(date +%s).old" &&
          vi identity.json &&
          test -s identity.json &&
          @in-identities sh -c 'cat > "$1"' sh {file} < identity.json
        note: If the release sets `secret.existingSecretName`, change that Secret instead.

  - name: read-file # never a private key, token or identity file
    args: [path]
    command: 'sudo cat {path}'
    also: [macos]
    forms:
      - {in: docker, command: 'docker compose run --rm --no-deps -T --entrypoint cat {compose|the Compose service} {path}'}
      - {in: kubernetes, command: '@in-data cat {path}'}

  - name: read-secret # the same, without a copy in a container's log
    args: [path]
    command: 'sudo cat {path}'
    also: [macos]
    by-name: true
    forms:
      - {in: docker, command: '@exec-in-temporary-container cat {path}'}
      - in: kubernetes
        command: |-
          (kubectl -n {namespace|the namespace} run ziti-read --restart=Never \
            --image=unset --override-type=strategic --overrides="$(
              kubectl -n {namespace|the namespace} get deployment/{deployment|the deployment name} -o json |
              jq '.spec | {spec: ((.template.spec | {securityContext, imagePullSecrets, volumes,
                containers: [.containers[0] | {name: "ziti-read", image, volumeMounts}]}) +
                {affinity: {podAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [
                  {weight: 100, podAffinityTerm: {labelSelector: .selector,
                    topologyKey: "kubernetes.io/hostname"}}]}}})}')" \
            --command -- sleep 300 >&2 &&
          kubectl -n {namespace|the namespace} wait --for=condition=Ready --timeout=2m pod/ziti-read >&2 &&
          kubectl -n {namespace|the namespace} exec ziti-read -- cat {path};
          kubectl -n {namespace|the namespace} delete pod ziti-read --now >&2)

  - name: exec-in-temporary-container
    args: [...command]
    forms:
      - in: docker
        command: |-
          docker exec "$(docker compose run -d --rm --no-deps --entrypoint sleep {compose|the Compose service} 30)" \
            {command}

  - name: check-key # a private key of a component that may be down
    args: [file, ...options]
    command: 'sudo openssl {options} -in {file}'
    also: [macos]
    by-name: true
    forms:
      - {in: docker, command: "@read-secret {file} |\n  openssl {options}"}
      - {in: kubernetes, command: "@read-secret {file} |\n  openssl {options}"}

  - name: check-pem # of a component that is running
    args: [file, ...options]
    command: 'sudo openssl {options} -in {file}'
    also: [macos]
    forms:
      - {in: docker, command: "@read-file {file} |\n  openssl {options}"}
      - {in: kubernetes, command: "@inside cat {file} |\n  openssl {options}"}

  - name: check-stored-pem # of a component that may be down
    args: [file, ...options]
    command: 'sudo openssl {options} -in {file}'
    also: [macos]
    forms:
      - {in: docker, command: "@read-file {file} |\n  openssl {options}"}
      - {in: kubernetes, command: "@read-file {file} |\n  openssl {options}"}

  - name: verify-chain
    args: [ca, chain]
    command: 'sudo openssl verify -CAfile {ca} -untrusted {chain} {chain}'
    also: [macos]
    by-name: true
    forms:
      - in: docker
        command: |-
          @read-file {ca} > ca-copy.pem &&
          @read-file {chain} > chain-copy.pem &&
          openssl verify -CAfile ca-copy.pem -untrusted chain-copy.pem chain-copy.pem
      - in: kubernetes
        command: |-
          @read-file {ca} > ca-copy.pem &&
          @read-file {chain} > chain-copy.pem &&
          openssl verify -CAfile ca-copy.pem -untrusted chain-copy.pem chain-copy.pem

  # Unlike the file, the ConfigMap can be read without a pod.
  - name: read-config
    args: [unit]
    command: 'sudo cat /var/lib/{unit}/config.yml'
    forms:
      - {in: docker, command: '@read-file config.yml'}
      - {in: kubernetes, command: 'kubectl -n {namespace|the namespace} describe configmap {deployment|the deployment name}-config'}

  - name: search-config
    args: [config-file, ...options]
    command: 'sudo grep {options} {config-file}'
    also: [macos]
    forms:
      - {in: docker, command: '@in-data grep {options} {config-file}'}
      - in: kubernetes
        command: |-
          kubectl -n {namespace|the namespace} describe configmap {deployment|the deployment name}-config |
            grep {options}

  - name: read-data
    args: [unit, path]
    command: 'sudo cat /var/lib/{unit}/{path}'
    forms:
      - {in: docker, command: '@read-file /{unit}/{path}'}

  - name: list-data
    args: [unit]
    command: 'sudo ls -la /var/lib/{unit}/'
    forms:
      - {in: docker, command: '@in-data ls -la /{unit}/'}
      - {in: kubernetes, first: ziti-router, command: '@in-data ls -la /etc/ziti/config/'}
      - {in: kubernetes, first: ziti-controller, command: '@in-data ls -la /persistent/'}

  - name: forget-endpoints # of a stopped router; a 1.1 router of a standalone controller has no such file
    command: sudo sh -c 'cd /var/lib/ziti-router && mkdir -p old && mv --backup=numbered endpoints* old/'
    forms:
      - in: docker
        command: |-
          @in-data sh -c 'mkdir -p old &&
              if ls endpoints*; then mv --backup=numbered endpoints* old/; fi'
      - in: kubernetes
        command: |-
          @in-data sh -c 'cd /etc/ziti/config && mkdir -p old &&
              if ls endpoints*; then mv --backup=numbered endpoints* old/; fi'

  - name: forget-data-model # of a stopped router
    command: sudo mv /var/lib/ziti-router/config.yml.proto.gzip /var/tmp/
    forms:
      - {in: docker, command: '@in-data mv --backup=numbered config.yml.proto.gzip old-model.gzip'}
      - {in: kubernetes, command: "@in-data sh -c 'cd /etc/ziti/config &&\n    mv --backup=numbered *.proto.gzip old-model.gzip'"}

  # Ownership
  - name: restore-owner # after a command that only the package runs as root
    args: [unit]
    command: 'sudo chown -R --reference=/var/lib/{unit}/ /var/lib/{unit}/'
    forms:
      - {in: docker, first: ziti-router, omit: true}
      - {in: kubernetes, first: ziti-router, omit: true}

  - name: match-owner # of a file that in-data has created; in a container, that runs as the component's user
    args: [reference, file]
    command: 'sudo chown --reference={reference} {file}'
    also: [macos]
    by-name: true
    forms:
      - {in: docker, omit: true}
      - {in: kubernetes, omit: true}

  - name: repair-owner
    args: [unit]
    command: 'sudo chown -R --reference=/var/lib/{unit}/ /var/lib/{unit}/'
    forms:
      - {in: docker, command: '@give-directory {unit} /{unit}'}
      - {in: kubernetes, command: '@set-volume-group {unit}'}

  - name: give-directory # the owner of a directory gets everything in it
    args: [unit, directory]
    command: 'sudo chown -R --reference={directory} {directory}'
    also: [macos]
    forms:
      - in: docker
        command: |-
          docker compose run --rm --no-deps --user root --entrypoint chown {compose|the Compose service} \
            -R 2171 {directory}
        note: The image runs as user 2171, unless the Compose file sets `ZIGGY_UID`.
      - {in: kubernetes, command: '@set-volume-group {unit}'}

  - name: give-files
    args: [unit, ...paths]
    command: 'sudo chown --reference=/var/lib/{unit}/ {paths}'
    forms:
      - in: docker
        command: |-
          docker compose run --rm --no-deps --user root --entrypoint chown {compose|the Compose service} \
            2171 {paths}
        note: The image runs as user 2171, unless the Compose file sets `ZIGGY_UID`.
      - {in: kubernetes, command: '@set-volume-group {unit}'}

  - name: give-file # of any component, to the owner of a directory
    args: [directory, file]
    command: 'sudo chown --reference={directory} {file}'
    also: [macos]
    by-name: true
    forms:
      - in: docker
        command: |-
          docker compose run --rm --no-deps --user root --entrypoint chown {compose|the Compose service} \
            --reference={directory} {file}
      - {in: kubernetes, command: '@set-volume-group any'}

  - name: give-to-tunneler
    args: [file]
    command: 'sudo chown ziti:ziti {file}'
    by-name: true
    forms:
      - in: docker
        command: |-
          docker compose run --rm --no-deps --user root --entrypoint chown {compose|the Compose service} \
            {uid|the user ID of the container} {file}
      - {in: kubernetes, command: '@set-volume-group ziti-edge-tunnel'}

  # A standalone controller's database. A terminating pod still holds its lock.
  - name: open-backup # on the operator's host
    args: [backup]
    command: 'sudo ziti ops db du {backup}'
    also: [macos]
    by-name: true
    forms:
      - {in: docker, command: 'ziti ops db du {backup}', note: This needs the ziti CLI on this host.}
      - {in: kubernetes, command: 'ziti ops db du {backup}', note: This needs the ziti CLI on this host.}
      - {in: windows, command: 'ziti ops db du {backup}'}

  - name: check-backup
    args: [backup, database]
    command: 'sudo test -s {backup} -a ! -e {database}.damaged'
    also: [macos]
    forms:
      - {in: docker, command: 'test -s {backup}'}
      - {in: kubernetes, command: 'test -s {backup}'}

  - name: replace-database # of a stopped controller, with a backup on the operator's host
    does: restore
    args: [backup, database]
    command: |-
      sudo mv -n {database} {database}.damaged &&
      sudo cp -n {backup} {database} &&
      sudo chown --reference={database}.damaged {database}
    also: [macos]
    forms:
      - in: docker
        command: |-
          @in-data sh -c '
              test ! -e "$1.damaged" &&
              cat > "$1.new" && test -s "$1.new" &&
              flock "$1" true &&
              mv "$1" "$1.damaged" && mv "$1.new" "$1"' sh {database} < {backup}
      - in: kubernetes
        command: |-
          @in-data sh -c '
              test ! -e "$1.damaged" &&
              cat > "$1.new" && test -s "$1.new" &&
              flock "$1" true &&
              mv "$1" "$1.damaged" && mv "$1.new" "$1"' sh {database} < {backup}

  - name: replace-database-from-volume
    does: restore
    args: [backup, database]
    forms:
      - in: docker
        command: |-
          @in-data sh -c '
              test ! -e "$1.damaged" &&
              cat "$2" > "$1.new" && test -s "$1.new" &&
              flock "$1" true &&
              mv "$1" "$1.damaged" && mv "$1.new" "$1"' sh {database} {backup}
      - in: kubernetes
        command: |-
          @in-data sh -c '
              test ! -e "$1.damaged" &&
              cat "$2" > "$1.new" && test -s "$1.new" &&
              flock "$1" true &&
              mv "$1" "$1.damaged" && mv "$1.new" "$1"' sh {database} {backup}
