version: 1

signatures:
  - id: chart-needs-cluster-mode
    title: The chart wants to know how the controller runs
    category: deployment
    severity: warning
    program: deployment
    texts:
      - cluster.mode is required. Set cluster.mode to one of # helm-charts ziti-controller/templates/_helpers.tpl:162
      - nil pointer evaluating interface {}.mode # helm-charts ziti-controller/templates/_helpers.tpl:160
      - 'invalid cluster mode: %s; valid values are' # helm-charts ziti-controller/templates/_helpers.tpl:171
    meaning: >-
      From chart version 3 on `cluster.mode` must be set; there is no default. Helm changed nothing: what runs still runs.
    causes:
      - cause: an upgrade from chart 1 or 2
        check: helm -n NAMESPACE list
      - cause: '`nil pointer … .mode`: an upgrade with `--reuse-values`, which leaves out all new values of the chart'
    steps:
      - do: Save the values of the present installation.
        command: helm -n {.namespace} get values {.release|the Helm release} -o yaml > values.yaml
        machine: where kubectl reaches the cluster
        danger: The file can contain passwords and tokens.
      - do: Copy the database before the new release changes it.
        command: kubectl -n {.namespace} exec deploy/ziti-controller -c ziti-controller -- ziti agent controller snapshot-db
        machine: where kubectl reaches the cluster
        danger: >-
          The copy is in the same volume. Copy it to another place: `kubectl -n the namespace exec deploy/ziti-controller
          -c ziti-controller -- cat FILE > copy.db`.
      - do: >-
          Add `cluster.mode: standalone` for the controller that ran alone until now, and upgrade with this file instead of
          `--reuse-values`.
        command: helm -n {.namespace} upgrade {.release|the Helm release} openziti/ziti-controller --version {.chart-version|the version of the chart} -f values.yaml
        machine: where kubectl reaches the cluster
        danger: >-
          Do not use `cluster-init` for a controller that has data: it would start with a new, empty database. The
          controller restarts; nobody can log in for a moment.
      - do: 'Afterwards restart the routers: the vendor asks for it at this step.'
        command: kubectl -n {.namespace} rollout restart deployment ziti-router
        machine: where kubectl reaches the cluster
        danger: All connections over this router end; clients connect again.

  - id: chart-cluster-values-missing
    title: The chart lacks a value for the cluster
    category: deployment
    severity: warning
    program: deployment
    attempt: set up a new controller
    texts:
      - cluster-init requires .Values.cluster.trustDomain and # helm-charts ziti-controller/templates/_helpers.tpl:178
      - cluster-migrate requires .Values.cluster.trustDomain and # helm-charts ziti-controller/templates/_helpers.tpl:183
      - cluster-join requires .Values.%s to be set # helm-charts ziti-controller/templates/_helpers.tpl:189
      - cluster-join requires .Values.cluster.trustDomain and # helm-charts ziti-controller/templates/_helpers.tpl:189
    meaning: >-
      A controller of a cluster needs more values than a single one; the text names the missing one. Helm changed nothing.
    causes:
      - cause: '`trustDomain`: the same for all members; `nodeName`: another one for each'
      - cause: >-
          `alternativeIssuer`: for a joining member the issuer `FIRST-RELEASE-edge-root-issuer` of the first one, in the same
          namespace
        check: kubectl -n NAMESPACE get issuer
      - cause: '`endpoint`: for a joining member the address of the first one, as HOST:PORT without `tls:`'
    steps:
      - do: Add the value to your file, and run the same command again.
        command: helm -n {.namespace} upgrade {.release|the Helm release} openziti/ziti-controller --version {.chart-version|the version of the chart} -f values.yaml
        machine: where kubectl reaches the cluster
        danger: >-
          Copy the trust domain from the first member: with another one the new member can never join. Never change it
          later.

  - id: chart-address-missing
    title: The chart lacks the address of the controller
    category: deployment
    severity: warning
    program: deployment
    texts:
      - You must set .Values.clientApi.advertisedHost # helm-charts ziti-controller/templates/configmap.yaml:163
    meaning: The address that clients and routers use to reach the controller is missing. Helm changed nothing.
    causes:
      - cause: 'an upgrade without the file of values: Helm then takes the defaults of the chart for everything'
        check: helm -n NAMESPACE get values RELEASE
      - cause: a new installation
    steps:
      - do: Save the values of the present installation.
        command: helm -n {.namespace} get values {.release|the Helm release} -o yaml > values.yaml
        machine: where kubectl reaches the cluster
        danger: The file can contain passwords and tokens.
      - do: Run the command again with this file.
        command: helm -n {.namespace} upgrade {.release|the Helm release} openziti/ziti-controller --version {.chart-version|the version of the chart} -f values.yaml
        machine: where kubectl reaches the cluster
        danger: >-
          Do not just type any address to continue: an address that differs from the old one is not in the certificates,
          and all your other settings would be lost, too.

  - id: chart-token-missing
    title: The chart lacks a token or an identity
    category: deployment
    severity: warning
    program: deployment
    attempt: enrol a device
    texts:
      - For new installations without an existing secret, you must supply either 'zitiIdentity' # helm-charts ziti-edge-tunnel/templates/validation.yaml:7
      - You must set an enrollmentJwtSecretName, when using enrollmentJwtFromSecret # helm-charts ziti-router/templates/deployment.yaml:67
    meaning: The new tunneler or router got nothing with which it could enrol. Helm changed nothing.
    steps:
      - do: For a tunneler get a token, and give it with the command.
        command: ziti edge create identity {.name|a name for the identity} -o {.name|a name for the identity}.jwt && helm -n {.namespace} upgrade --install {.release|the Helm release} openziti/ziti-edge-tunnel --set-file zitiEnrollToken={.name|a name for the identity}.jwt
        machine: where kubectl reaches the cluster
      - do: >-
          For a router with `enrollmentJwtFromSecret` name the secret in `enrollmentJwtSecretName`; its key must be
          `enrollmentJwt`.
        command: kubectl -n {.namespace} create secret generic {.secret} --from-file=enrollmentJwt={.name}.jwt
        machine: where kubectl reaches the cluster

  - id: chart-listener-or-volume-not-found
    title: Two parts of the chart's values do not fit together
    category: deployment
    severity: warning
    program: deployment
    texts:
      - 'No matching additionalVolume found for secretName: %s' # helm-charts ziti-controller/templates/_helpers.tpl:216
      - No matched listener host found # helm-charts ziti-router/templates/_helpers.tpl:81
      - Missing mountPath for certManager alt-server-cert # helm-charts ziti-controller/templates/configmap.yaml:309
      - must be distinct from .Values.edge.advertisedHost or SNI request routing will be ambiguous # helm-charts ziti-router/templates/configmap.yaml:112
    meaning: >-
      An additional certificate or listener in the values refers to something that does not exist, or uses an address
      twice. Helm changed nothing.
    causes:
      - cause: the name of the secret or listener is written differently in its two places
        check: grep the name in values.yaml
      - cause: an additional listener has the same address as the first one
    steps:
      - do: Make the two names equal, or the two addresses different, and run the same command again.
        machine: where kubectl reaches the cluster

  - id: chart-needs-cert-manager
    title: cert-manager or trust-manager is missing
    category: deployment
    severity: error
    program: deployment
    attempt: set up a new controller
    texts:
      - no matches for kind "Certificate" in version "cert-manager.io/v1" # helm 3
      - no matches for kind "Issuer" in version "cert-manager.io/v1" # helm 3
      - no matches for kind "Bundle" in version "trust.cert-manager.io/v1alpha1" # helm 3
    meaning: >-
      The chart of the controller needs two other programs in the cluster, cert-manager and trust-manager, for its
      certificates. The cluster does not know their kinds of objects. Helm changed nothing.
    causes:
      - cause: a new cluster
        check: kubectl get crd | grep cert-manager.io
      - cause: they came with chart version 1 of the controller, and the upgrade to version 2 removed them
        check: helm -n NAMESPACE history RELEASE
    steps:
      - do: If a controller already runs here, first save all its certificates and keys.
        command: kubectl -n {.namespace} get secret -o yaml > secrets-copy.yaml
        machine: where kubectl reaches the cluster
        danger: 'Anyone who has this file can make valid identities: keep it safe.'
      - do: Add their source.
        command: helm repo add jetstack https://charts.jetstack.io
        machine: where kubectl reaches the cluster
      - do: Install cert-manager.
        command: helm upgrade --install cert-manager jetstack/cert-manager --namespace cert-manager --create-namespace --set crds.enabled=true --wait
        machine: where kubectl reaches the cluster
      - do: Install trust-manager, and name the namespace of the controller, which must exist.
        command: helm upgrade --install trust-manager jetstack/trust-manager --namespace cert-manager --set app.trust.namespace={.namespace} --wait
        machine: where kubectl reaches the cluster
        danger: >-
          One trust-manager serves the whole cluster and reads from one namespace only: if there is one already, first see
          who uses it.
      - do: Run the command for the controller again.
        machine: where kubectl reaches the cluster

  - id: certificates-owned-by-nobody
    title: cert-manager cannot be installed over its remains
    category: deployment
    severity: error
    program: deployment
    texts:
      - CustomResourceDefinition "%s.cert-manager.io" in namespace "" exists and cannot be imported into the current release # helm 3.17
    meaning: >-
      Definitions of cert-manager are left in the cluster from an earlier installation, often from version 1 of the
      controller's chart, which included it. Helm does not manage what another release made. Until cert-manager runs, no
      certificate is renewed; the present ones still work.
    causes:
      - cause: the controller's chart was upgraded from version 1 to 2 or later
        check: helm -n NAMESPACE history RELEASE
    steps:
      - do: Save all certificates and keys.
        command: kubectl -n {.namespace} get secret -o yaml > secrets-copy.yaml
        machine: where kubectl reaches the cluster
        danger: >-
          Do not delete the definitions (CRDs) to continue: that deletes every certificate object in the whole cluster.
          Keep the file safe: it contains keys.
      - do: Fetch the chart. It has a script that gives the old objects to the new release.
        command: helm pull openziti/ziti-controller --untar
        machine: where kubectl reaches the cluster
      - do: Run it with the names and the namespace that you will give the new releases.
        command: CM_NAMESPACE=cert-manager CM_RELEASE_NAME=cert-manager TM_NAMESPACE=cert-manager TM_RELEASE_NAME=trust-manager ZITI_NAMESPACE={.namespace} bash ziti-controller/files/chown-cert-manager.bash
        machine: where kubectl reaches the cluster
      - do: Install cert-manager and trust-manager again, with the same names.
        machine: where kubectl reaches the cluster

  - id: certificate-helper-not-ready
    title: cert-manager does not answer yet
    category: deployment
    severity: warning
    program: deployment
    texts:
      - failed calling webhook "webhook.cert-manager.io" # kube-apiserver 1.31
      - failed calling webhook "trust.cert-manager.io" # kube-apiserver 1.31
    normal: In the first minute after the installation of cert-manager.
    harmless:
      - {lasts: 5m}
    meaning: >-
      Kubernetes must ask cert-manager or trust-manager before it accepts such an object, and got no usable answer. Helm
      stopped; some objects may be missing.
    causes:
      - cause: it was installed a moment ago
        check: kubectl -n cert-manager get pods
      - cause: its pods do not run
        check: the same
      - cause: a firewall between the control plane and the nodes, as in private clusters
        check: '`context deadline exceeded` or `i/o timeout` at the end'
    steps:
      - do: Wait until it is ready.
        command: kubectl -n cert-manager wait --for=condition=Available deployment --all --timeout=180s
        machine: where kubectl reaches the cluster
      - do: Run the same helm command again.
        machine: where kubectl reaches the cluster

  - id: trusted-certificates-not-distributed
    title: The list of trusted certificates is missing in the pod
    category: deployment
    severity: critical
    program: deployment
    attempt: set up a new controller
    texts:
      - configmap "%s-ctrl-plane-cas" not found # helm-charts ziti-controller/templates/ca-bundle.yaml
    normal: For a minute or two at the first installation.
    harmless:
      - {lasts: 5m}
    meaning: >-
      The pod waits for the list of certificates that all parts of the network trust. trust-manager makes it last, when all
      certificates exist, and copies it into the namespaces. Without it neither controller nor zrok starts.
    causes:
      - cause: trust-manager reads from another namespace than that of the controller
        check: kubectl -n cert-manager get deploy trust-manager -o yaml | grep trust-namespace
      - cause: trust-manager is missing or does not run
        check: kubectl get pods -A | grep trust-manager
      - cause: a certificate is not ready yet
        check: kubectl -n NAMESPACE get certificate
      - cause: >-
          another namespace, as with zrok, lacks the label that `ctrlPlaneCasBundle.namespaceSelector` asks for, or its chart
          names another controller
        check: kubectl get namespace --show-labels
    steps:
      - do: See what trust-manager is missing.
        command: kubectl describe bundles.trust.cert-manager.io ziti-controller-ctrl-plane-cas
        machine: where kubectl reaches the cluster
      - do: If it reads from the wrong namespace, name the right one.
        command: helm -n cert-manager upgrade trust-manager jetstack/trust-manager --version {.chart-version|the version of the chart} --reuse-values --set app.trust.namespace={.namespace}
        machine: where kubectl reaches the cluster
        danger: >-
          It reads from one namespace only: bundles of other programs with sources in the old one stop being renewed. The
          chart version to give is the present one: `helm -n cert-manager list`.
      - do: If the label is missing, add it.
        command: kubectl label namespace {.other-namespace} {.key}={.value}
        machine: where kubectl reaches the cluster
      - do: The pod goes on by itself within two minutes.
        command: kubectl -n {.namespace} get pods -w
        machine: where kubectl reaches the cluster

  - id: trust-source-not-found
    title: trust-manager does not find the controller's certificate
    category: deployment
    severity: error
    program: deployment
    attempt: set up a new controller
    texts:
      - 'Bundle source was not found: %s' # trust-manager 0.14 pkg/bundle/bundle.go:155
      - bundle source was not found # trust-manager 0.14 pkg/bundle/bundle.go:142
    normal: For a minute at the first installation.
    harmless:
      - {lasts: 5m}
    meaning: >-
      trust-manager looks for the certificate of the controller in its own trust namespace, and it is not there. An existing
      list stays as it is; a missing one is not made.
    causes:
      - cause: trust-manager reads from another namespace than that of the controller
        check: kubectl -n cert-manager get deploy trust-manager -o yaml | grep trust-namespace
      - cause: cert-manager has not issued the certificate yet
        check: kubectl -n NAMESPACE get certificate
    steps:
      - do: Compare its trust namespace with that of the controller.
        command: kubectl -n cert-manager get deploy trust-manager -o yaml | grep trust-namespace; kubectl get secret -A | grep edge-signer-secret
        machine: where kubectl reaches the cluster
      - do: If they differ, see `trusted-certificates-not-distributed`. Otherwise see why the certificate is not ready.
        command: kubectl -n {.namespace} describe certificate ziti-controller-edge-signer-cert
        machine: where kubectl reaches the cluster

  - id: certificate-secret-not-there
    title: A certificate for the pod has not been made yet
    category: deployment
    severity: critical
    program: deployment
    attempt: set up a new controller
    texts:
      - secret "%s-identity-secret" not found # helm-charts ziti-controller/templates/deployment.yaml
      - secret "%s-edge-signer-secret" not found # helm-charts ziti-controller/templates/deployment.yaml
    normal: For a minute at the first installation.
    harmless:
      - {lasts: 5m}
    meaning: >-
      The pod of the controller waits for a certificate from cert-manager. It starts by itself as soon as all are there.
    causes:
      - cause: cert-manager does not run
        check: kubectl -n cert-manager get pods
      - cause: the issuer is not ready, or a joining member names one that does not exist in its namespace
        check: kubectl -n NAMESPACE get issuer
      - cause: the secret was deleted
        check: cert-manager makes it again
    steps:
      - do: See which certificates are not ready, and why.
        command: kubectl -n {.namespace} get certificate,issuer; kubectl -n {.namespace} describe certificate {.name}
        machine: where kubectl reaches the cluster
      - do: If the cert-manager pods do not run, fix them first.
        command: kubectl -n cert-manager get pods
        machine: where kubectl reaches the cluster
        danger: >-
          Do not delete other secrets to start again: without `edge-root-secret` or `edge-signer-secret`, enrolled routers
          and clients may no longer trust the controller.

  - id: certificate-issuer-not-usable
    title: cert-manager cannot issue a certificate
    category: deployment
    severity: error
    program: deployment
    attempt: load certificates
    texts:
      - Referenced issuer does not have a Ready status condition # cert-manager 1.16 certificaterequests/sync.go:127
      - Referenced "Issuer" not found # cert-manager 1.16 certificaterequests/sync.go:94
      - Referenced "ClusterIssuer" not found # cert-manager 1.16 certificaterequests/sync.go:94
      - 'Error getting keypair for CA issuer: %s' # cert-manager 1.16 issuer/ca/setup.go:37
    normal: For a minute at the first installation.
    harmless:
      - {lasts: 5m}
    meaning: >-
      The issuer that should sign the certificate is missing or has no certificate itself. It issues and renews nothing;
      present certificates work until they expire.
    causes:
      - cause: 'the chain is being made at the moment: root first, then the signer, then the others'
        check: the times of these lines
      - cause: 'a joining member is in another namespace than the first one: an Issuer works only within its own'
        check: kubectl get issuer -A
      - cause: the secret of the root or signer was deleted
        check: kubectl -n NAMESPACE get secret | grep edge
    steps:
      - do: See which issuer is not ready, and why.
        command: kubectl -n {.namespace} get issuer; kubectl -n {.namespace} describe issuer {.name}
        machine: where kubectl reaches the cluster
      - do: >-
          If a secret is missing that the controller used before, copy this one from your backup into a file of its own,
          without its lines `uid` and `resourceVersion`, and put it back.
        command: kubectl -n {.namespace} apply -f {.one-secret}.yaml
        machine: where kubectl reaches the cluster
        danger: >-
          Never apply the whole copy: it would bring back old passwords and old states of Helm. If cert-manager makes a new
          root or signer instead, enrolled routers and clients may no longer trust the controller.

  - id: certificate-being-issued
    title: cert-manager is making a new certificate
    category: deployment
    severity: info
    program: deployment
    attempt: renew a certificate
    texts:
      - Issuing certificate as Secret does not exist # cert-manager 1.16 policies/checks.go:45
    meaning: >-
      A certificate is being made because there is none yet. It takes seconds. If the line stays for minutes, the issuer is
      not ready.

  - id: chart-pki-notice
    title: The chart has changed how certificates are made
    category: deployment
    severity: info
    program: deployment
    attempt: load certificates
    texts:
      - PKI DEPRECATION NOTICE # helm-charts ziti-controller/templates/NOTES.txt:10
    meaning: >-
      This notice comes after every installation and upgrade with chart version 3: all certificates now have one root, and
      some old objects are left over. Nothing is wrong. After the upgrade from version 2 the controller and the routers
      must be restarted once, so that they use the new certificates.
    steps:
      - do: After an upgrade from chart version 2 wait until the new certificate is ready.
        command: kubectl -n {.namespace} wait certificate.cert-manager.io ziti-controller-web-identity-cert --for condition=Ready=True --timeout 120s
        machine: where kubectl reaches the cluster
      - do: Then restart the controller and the routers.
        command: kubectl -n {.namespace} rollout restart deployment ziti-controller ziti-router
        machine: where kubectl reaches the cluster
        danger: All connections over these routers end; clients connect again.
        takes: stop
      - do: >-
          Leave the old objects where they are. If you delete them at all, do it only when every router and client has
          connected again.
        machine: where kubectl reaches the cluster
        danger: Without their secrets you can no longer go back to chart version 2.
