# Actions that enroll a router or a tunneler; see actions.yaml. They rely on the entrypoints of upstream's images:
# - A refused token ends the container, so no form needs one that runs.
# - The router's entrypoint enrolls only without a certificate. Charts before 1.3.0 cannot force it to, so the CLI enrolls.
#   The chart has kept the certificates on the volume since 1.0.1.
# - Given a token or a basename, as by the Compose files and both charts, the tunneler's entrypoint passes --identity,
#   and the tunneler then refuses `add`. It ignores a token while that file exists, or if it is given the identity's JSON.
version: 1

actions:
  - name: back-up-router
    command: 'sudo cp -a /var/lib/ziti-router/. "/var/lib/ziti-router-$(date +%F-%H%M%S)"'
    forms:
      - {in: docker, command: '{tool} cp {container|the container name}:/ziti-router "ziti-router-$(date +%F-%H%M%S)"'}
      - in: kubernetes # the only place for it would be the same volume
        omit: true

  - name: enroll-router
    args: [jwt]
    command: 'sudo env -C /var/lib/ziti-router ziti router enroll config.yml --jwt {jwt}'
    forms:
      - in: docker
        command: |-
          @in-data sh -c 'cat > new.jwt &&
              ziti router enroll config.yml --jwt new.jwt' < {jwt}
      - in: kubernetes
        command: |-
          @in-data sh -c 'cd /etc/ziti/config && cat > new.jwt &&
              ziti router enroll ziti-router.yaml --jwt new.jwt' < {jwt}
        note: >-
          This keeps no backup. With a chart before 1.0.1, or without a persistent volume, instead reinstall the release
          with the token as `enrollmentJwt`.

  # The copy may be a replica of the original, so its name never comes from a log.
  - name: disable-copy
    args: [unit]
    command: '@disable {unit}'
    by-name: true
    forms:
      - in: docker
        command: docker stop {duplicate|the name of that one container, from docker ps}
        note: If it is a replica of the original's Compose service, also scale that to 1. Otherwise, remove its service.
      - in: kubernetes
        command: |-
          kubectl -n {namespace|the namespace} scale deployment/{duplicate|the deployment of the copy} \
            --replicas={replicas|1 if that also runs the original, or else 0}

  - name: enroll-copy # of a router, with router.jwt, after disable-copy
    args: [unit]
    command: |-
      @back-up-router &&
      @enroll-router "$PWD/router.jwt" &&
      @restore-owner {unit} &&
      @enable {unit}
    by-name: true
    forms:
      - in: docker
        command: |-
          ZITI_ENROLL_TOKEN="$(cat router.jwt)" \
            docker compose up -d --no-deps {new-service|that service}
        note: Replicas share their certificates, so first give it a new Compose service, address and empty volume.
      - in: kubernetes
        command: |-
          helm -n {namespace|the namespace} install {new-release|a new release name} openziti/ziti-router \
            --version {chart-version|its chart version from helm list} \
            -f {values|a values file with its own address} --set-file enrollmentJwt=router.jwt
        note: Replicas share their certificates, so this installs a separate release.

  - name: add-identity
    args: [token, name]
    command: 'sudo ziti-edge-tunnel add --identity {name} --jwt {token}'
    forms:
      - in: docker
        command: |-
          @in-identities sh -c 'cd /ziti-edge-tunnel && f=${ZITI_IDENTITY_BASENAME:-ziti_id}.json &&
              test ! -e "$f" || mv "$f" "$f.$(date +%s).old"' &&
          @start-tunneler-with-token {token}
        note: >-
          A container enrolls only at startup, so this renames its identity file and replaces the container, which
          then loads only the new identity.
      - in: kubernetes
        command: |-
          @in-identities sh -c 'cd /ziti-edge-tunnel && for f in *.json; do
              test ! -e "$f" || mv "$f" "$f.$(date +%s).old" || exit; done' &&
          @start-tunneler-with-token {token}
        note: A pod enrolls only at startup, so this renames its identity file and replaces the pod.
      - {in: windows, command: '@tunneler add --identity {name} --jwt {token}'}

  - name: enroll-to-new-file # the CLI would overwrite an existing file, and with it a private key
    command: 'ziti edge enroll new.jwt --out "identity-$(date +%F-%H%M%S).json"'
    by-name: true
    also: [docker, kubernetes, macos]
    forms:
      - {in: windows, command: 'ziti edge enroll new.jwt --out "identity-$(Get-Date -Format yyyyMMddHHmmss).json"'}

  - name: start-tunneler-with-token # in a container without an identity
    does: restart
    args: [token]
    command: 'ZITI_ENROLL_TOKEN={token} docker compose up -d --force-recreate'
    by-name: true
    forms:
      - in: docker
        command: |-
          ZITI_ENROLL_TOKEN={token} \
            docker compose up -d --force-recreate {compose|the Compose service}
      - in: kubernetes
        command: '@set-values ziti-edge-tunnel --set zitiIdentity= --set zitiEnrollToken={token}'
        note: >-
          If the release sets `secret.existingSecretName`, instead run `ziti edge enroll new.jwt` in a new directory,
          put new.json in that Secret and delete the pod. Charts before ziti-host 1.1.0 and ziti-edge-tunnel 1.2.0 take
          no token, so give them that file with `--set-file zitiIdentity=new.json`.

  - name: turn-off-identity # after add-identity, which has renamed a container's file
    args: [file]
    command: 'sudo ziti-edge-tunnel on_off_identity -i {file} -o f'
    by-name: true
    forms:
      - {in: docker, omit: true}
      - {in: kubernetes, omit: true}
      - {in: windows, command: '@tunneler on_off_identity -i {file} -o f'}
