# Repairs that a container needs in its Compose file or its release's values, because a change inside it would be lost.
# `except-for: [package]` keeps a step from a node whose installation is unknown. In the charts, an entry of
# additionalVolumes needs a volumeType, and a changed configuration replaces the pod.
version: 1

actions:
  - name: inspect-pod
    args: [unit]
    forms:
      - {in: kubernetes, first: ziti-edge-tunnel, unknown: deployment, command: 'kubectl -n {namespace|the namespace} get pods -o wide'}
      - in: kubernetes
        command: |-
          kubectl -n {namespace|the namespace} get deployment/{deployment|the deployment name} &&
          kubectl -n {namespace|the namespace} describe pods {deployment|the deployment name}

  # These mark a step that leaves a change to the reader. They add no command, and on a host no sentence either.
  - name: change-config # a setting in the configuration file
    forms:
      - {in: docker, omit: true, note: 'In a container, edit the configuration on its volume, which `docker inspect` lists.'}
      - {in: kubernetes, omit: true, note: "A pod's configuration comes from the release's values, so change those with `helm upgrade`."}

  - name: change-name # an advertised name, which the certificate must have; only this one has a sentence for a host
    forms:
      - in: package
        omit: true
        note: >-
          Automatic renewal drops a name that you add to a controller's certificate. If you add one, turn off
          `ZITI_AUTO_RENEW_CERTS` (1.x) or the renewal timer (2.0), and renew it yourself before it expires.
      - in: docker
        omit: true
        note: >-
          Automatic renewal drops a name that you add to a controller's certificate. If you add one, turn off
          `ZITI_AUTO_RENEW_CERTS` in the Compose file, and renew it yourself before it expires.
      - {in: kubernetes, omit: true, note: "To rename a controller, keep its old name under `dnsNames` in the release's values."}

  - name: change-file # any other file, such as a certificate, an identity or a trust store
    forms:
      - {in: docker, omit: true, note: 'In a container, the change lasts only on a volume or in a file mounted from the host.'}
      - {in: kubernetes, omit: true, note: 'In a pod, the change lasts only on its volume or in the Secret that supplies the file.'}

  - name: change-unit # an option, a variable, a limit or a mount
    forms:
      - {in: docker, omit: true, note: 'For a container, make the change in the Compose file, and apply it with `docker compose up -d`.'}
      - {in: kubernetes, omit: true, note: "For a pod, make the change in the release's values, and apply it with `helm upgrade`."}

  - name: change-resolver # the DNS servers or the hosts file
    forms:
      - {in: docker, omit: true, note: 'A container gets its DNS servers and hosts entries from `dns` and `extra_hosts` in the Compose file.'}
      - {in: kubernetes, omit: true, note: "A pod's resolver files are generated, so change the cluster's DNS or the release's values."}

  # A saved Secret's UID and version would be rejected. Only TLS Secrets are restored, and not Helm's record of the release.
  # cert-manager then reissues them, so a restart must wait for the Certificates.
  - name: restore-secrets
    forms:
      - in: kubernetes
        command: |-
          @back-up-secrets &&
          kubectl create --dry-run=client -o json -f {saved-secrets|the file with the earlier Secrets} |
            jq '.items[]? // . | select(.type == "kubernetes.io/tls") |
              del(.metadata | .uid, .resourceVersion, .ownerReferences)' |
            kubectl -n {namespace|the namespace} replace -f - &&
          kubectl -n {namespace|the namespace} wait --for=condition=Ready certificate --all --timeout=2m

  # These follow an edit of the configuration that the step describes. On a host, the reader has the file at hand.
  - name: restart-reconfigured
    does: restart
    args: [unit]
    command: 'sudo systemctl restart {unit}'
    by-name: true
    forms:
      - {in: docker, command: '@edit-config {unit} && @restart {unit}'}
      - in: kubernetes
        command: '@edit-values {unit}'
        note: >-
          The chart generates the configuration and mounts the certificates, so make the change in the release's values,
          which `helm show values` lists. The upgrade replaces the pod.
      - {in: windows, command: '@restart {unit}'}

  - name: start-reconfigured
    does: start
    args: [unit]
    command: 'sudo systemctl start {unit}'
    by-name: true
    forms:
      - in: docker
        command: '@edit-config {unit} && @recreate {unit}'
        note: A new mount belongs under `volumes` in the Compose file.
      - in: kubernetes
        command: '@edit-values {unit}'
        note: >-
          The chart generates the configuration and the mounts, so make the change in the release's values, which
          `helm show values` lists. The upgrade replaces the pod.
      - {in: windows, command: '@start {unit}'}

  - name: restart-at-endpoint # the router's endpoints file overrides ctrl.endpoint
    does: restart
    command: sudo systemctl restart ziti-router
    by-name: true
    forms:
      - in: docker
        command: '@set-controller-endpoint && @forget-endpoints && @restart ziti-router'
      - in: kubernetes
        command: '@set-controller-endpoint && @forget-endpoints && @restart ziti-router'
        note: The chart adds `tls:` to its value.

  - name: restart-without-forced-enrollment # the chart takes the variable from the release
    does: restart
    command: sudo systemctl restart ziti-router
    by-name: true
    forms:
      - {in: docker, command: '@recreate ziti-router'}
      - in: kubernetes
        command: '@set-values ziti-router --set-string bootstrapEnv.ZITI_BOOTSTRAP_ENROLLMENT=true'
        note: Charts before 1.3.0 ignore this value, so remove the variable from `env` there.

  - name: restart-with-files # after a certificate, key or CA bundle was changed
    does: restart
    args: [unit]
    command: 'sudo systemctl restart {unit}'
    by-name: true
    forms:
      - in: docker
        command: '@restart {unit}'
        note: Change the files in the container's volume, or on the host if they are mounted from there.
      - in: kubernetes
        first: ziti-controller
        command: '@restart {unit}'
        note: >-
          The files come from the release's Secrets, which cert-manager writes, so change its Certificate or Issuer, or
          restore the Secret. An edit inside the pod is lost.
      - {in: kubernetes, command: '@restart {unit}', note: Change the files on the pod's volume; an edit elsewhere in it is lost.}
      - {in: windows, command: '@restart {unit}'}

  - name: trust-ca # in the system's trust store, as Debian and Ubuntu have it
    does: restart
    args: [unit]
    command: |-
      sudo cp -n {ca|the PEM file of that CA} /usr/local/share/ca-certificates/extra-ca.crt &&
      sudo update-ca-certificates &&
      sudo systemctl restart {unit}
    by-name: true
    forms:
      - in: docker
        command: '@recreate {unit}'
        note: >-
          A change inside the container would be lost, so put the CA's PEM file in ./extra-ca, and add these lines to its
          service in the Compose file.
        expect: a running container.
        write: "volumes:\n  - ./extra-ca:/extra-ca:ro\nenvironment:\n  SSL_CERT_DIR: /extra-ca"
      - in: kubernetes
        command: |-
          kubectl -n {namespace|the namespace} create configmap extra-ca --from-file={ca|the PEM file of that CA} &&
          @edit-values {unit}
        note: A change inside the pod would be lost, so merge these lines into the release's values (chart 1.0.7 or later).
        expect: the status `deployed`.
        write: |-
          additionalVolumes:
            - {name: extra-ca, volumeType: configMap, configMapName: extra-ca, mountPath: /extra-ca}
          env:
            SSL_CERT_DIR: /extra-ca

recipes:
  - id: recipe-inspect-missing-pod # plan/missing_pod.go adds the command
    title: Find out why a pod is missing
    inline: true
    steps:
      - check: Find out why the pod is missing.
        expect: >-
          0/0 ready, if it was scaled down. Scaling does not help a Pending, evicted or crashing pod, so repair what its
          events show.

  - id: recipe-mount-file
    title: Make a file visible in a container
    inline: true
    steps:
      - case: the file exists on the Docker host
        repair: >-
          Mount it at that path under `volumes` in the Compose file, and let user 2171 read it. For a link, as in
          /etc/letsencrypt/live, mount a directory that also has its target.
        command: '@recreate {unit}'
        run-on: '{node|the affected host}'
        if: {only-for: [docker], except-for: [package], text: ['open /… no such file'], not-text: [open /ziti-, open /persistent/]}
      - case: the file is not mounted in the pod
        repair: Put it in a Secret, and mount that at the file's directory.
        command: '@add-values {unit}'
        write: |
          additionalVolumes:
            - name: extra-files
              volumeType: secret
              secretName: <secret>
              mountPath: <directory>
        run-on: '{node|the affected host}'
        if: {only-for: [kubernetes], except-for: [package], text: ['open /… no such file'], not-text: [open /etc/ziti/, open /persistent/]}

  # persistence.existingClaim names a claim, and drops the chart's own from the release (templates/pvc.yaml).
  - id: recipe-rebind-volume
    title: Give a controller's pod its earlier volume back
    steps:
      - check: Find the earlier volume.
        command: kubectl get pv
        expect: >-
          one with the controller's earlier CLAIM. If it is Bound in this namespace, skip the next step. Without one, stop
          here.
      - repair: Keep the Released volume from being deleted, and bind it to a new claim.
        command: |-
          vi claim.yaml &&
          kubectl patch pv {volume|the name of the earlier volume} \
            -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}' &&
          kubectl -n {namespace|the namespace} create -f claim.yaml &&
          kubectl patch pv {volume|the name of the earlier volume} -p '{"spec":{"claimRef":null}}'
        run-on: a host with kubectl access
        write: |
          apiVersion: v1
          kind: PersistentVolumeClaim
          metadata: {name: ziti-restored}
          spec:
            volumeName: <volume>
            storageClassName: "<its class>"
            accessModes: [ReadWriteOnce]
            resources: {requests: {storage: <its capacity>}}
      - repair: If the release's CA is new, restore its Secrets from your copy now, because the next step starts the pod.
        command: '@restore-secrets'
        run-on: the controller's host
      - repair: Keep the present claim, which Helm would delete, and switch the release to the earlier volume.
        command: |-
          kubectl -n {namespace|the namespace} annotate --overwrite pvc {claim|the present volume claim} \
            helm.sh/resource-policy=keep &&
          helm -n {namespace|the namespace} upgrade {release|the Helm release} openziti/ziti-controller \
            --version {chart-version|its chart version from helm list} --reuse-values \
            --set persistence.existingClaim={earlier-claim|ziti-restored or the Bound claim}
        run-on: a host with kubectl access
        warning: this restarts the controller. Whatever was created since the loss stays in the present volume.
