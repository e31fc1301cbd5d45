# Actions that enroll a router or a tunneler; see actions.yaml. They rely on the entrypoints of upstream's images:
# - A refused token ends the container, so no form needs one that runs.
# - The router's entrypoint enrolls only without a certificate, or if ZITI_BOOTSTRAP_ENROLLMENT is force. Left at force,
#   it would try the used token at its next start. The chart has had that value since 1.3.0.
# - Given a token or a basename, as by the Compose files and both charts, the tunneler's entrypoint passes --identity,
#   and the tunneler then refuses `add`. It ignores a token while that file exists, or if it is given the identity's JSON.
version: 1

actions:
  - name: back-up-router
    command: 'sudo cp -a /var/lib/ziti-router/. "/var/lib/ziti-router-$(date +%F-%H%M%S)"'
    forms:
      - {in: docker, command: '{tool} cp {container|the container name}:/ziti-router "ziti-router-$(date +%F-%H%M%S)"'}
      - in: kubernetes # a second pod may be unable to attach the volume, which must not hold up the enrollment
        omit: true

  - name: enroll-router
    args: [jwt]
    command: 'sudo env -C /var/lib/ziti-router ziti router enroll config.yml --jwt {jwt}'
    forms:
      - in: docker
        command: |-
          @in-data sh -c 'cat > new.jwt &&
              ziti router enroll config.yml --jwt new.jwt' < {jwt}
      - in: kubernetes # the second upgrade must run even if the first times out
        command: |-
          @set-values ziti-router --set-file enrollmentJwt={jwt} --wait \
            --set bootstrapEnv.ZITI_BOOTSTRAP_ENROLLMENT=force;
          @set-values ziti-router --set bootstrapEnv.ZITI_BOOTSTRAP_ENROLLMENT=true
        note: >-
          The pod enrolls as it starts, and keeps no backup. If the release sets `enrollmentJwtFromSecret`, first put
          the token in that Secret.
        expect: a ready pod, and forced enrollment off again. Otherwise, read the pod's log.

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
          If the release sets `secret.existingSecretName`, instead run `ziti edge enroll new.jwt`, put new.json in that
          Secret and delete the pod.

  - name: turn-off-identity # after add-identity, which has renamed a container's file
    args: [file]
    command: 'sudo ziti-edge-tunnel on_off_identity -i {file} -o f'
    by-name: true
    forms:
      - {in: docker, omit: true}
      - {in: kubernetes, omit: true}
      - {in: windows, command: '@tunneler on_off_identity -i {file} -o f'}
