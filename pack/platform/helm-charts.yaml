# Errors from the OpenZiti Helm charts.
version: 1

signatures:
  - id: chart-needs-cluster-mode
    title: Controller Helm chart requires cluster.mode
    category: deployment
    severity: warning
    program: deployment
    texts:
      - cluster.mode is required. Set cluster.mode to one of # helm-charts ziti-controller/templates/_helpers.tpl:162
      - nil pointer evaluating interface {}.mode # helm-charts ziti-controller/templates/_helpers.tpl:160
      - 'invalid cluster mode: %s; valid values are' # helm-charts ziti-controller/templates/_helpers.tpl:171
    meaning: >-
      Chart version 3 and later have no default for this value. Helm made no changes, and the running release is
      unaffected.
    causes:
      - cause: The release is being upgraded from chart version 1 or 2.
        check: run `helm -n <namespace> list`.
      - cause: The upgrade used `--reuse-values`, which omits the chart's new values.
        if: {text: [nil pointer … .mode]}
      - cause: The value is not `standalone`, `cluster-init`, `cluster-join` or `cluster-migrate`.
        if: {text: [invalid cluster mode]}
    steps:
      - case: this is a new installation
        repair: >-
          Rerun the command with `--set cluster.mode=standalone`, or with `cluster-init` for a cluster's first member.
      - case: the release exists
        repair: Save the release's current values.
        command: |-
          umask 077 &&
          helm -n {.namespace} get values {.release|the Helm release} -o yaml > saved-values.yaml
        run-on: a host with kubectl access
        warning: the file can contain passwords and tokens.
      - case: the release exists
        repair: Back up the database before the upgrade migrates it.
        command: kubectl -n {.namespace} exec deploy/{deployment|the deployment of the controller} -c ziti-controller -- ziti agent controller snapshot-db --app-type controller
        warning: >-
          the backup is on the same volume and would be lost with it. Copy it off with `kubectl -n <namespace> exec
          deploy/ziti-controller -c ziti-controller -- cat <file> > copy.db`.
      - case: the release exists
        repair: >-
          Add `mode: standalone` under `cluster:` for an existing standalone controller, and upgrade with that file
          instead of `--reuse-values`. This restarts the controller.
        command: helm -n {.namespace} upgrade {.release|the Helm release} openziti/ziti-controller --version {.chart-version|the chart version} -f saved-values.yaml
        warning: >-
          never use `cluster-init` on a controller with data; it would start empty. Leaving chart version 1 removes its
          cert-manager and trust-manager.
      - repair: >-
          After an upgrade to chart version 3, restart the controller and routers, as `zlog rules show chart-pki-notice`
          describes.

  - id: chart-cluster-values-missing
    title: Controller Helm chart is missing a required cluster value
    category: deployment
    severity: warning
    program: deployment
    operation: initialize a controller
    texts:
      - cluster-init requires .Values.cluster.trustDomain and # helm-charts ziti-controller/templates/_helpers.tpl:178
      - cluster-migrate requires .Values.cluster.trustDomain and # helm-charts ziti-controller/templates/_helpers.tpl:183
      - cluster-join requires .Values.%s to be set # helm-charts ziti-controller/templates/_helpers.tpl:189
      - cluster-join requires .Values.cluster.trustDomain and # helm-charts ziti-controller/templates/_helpers.tpl:189
      - cluster-join requires the joining node to chain to the cluster's shared edge root. # helm-charts ziti-controller/templates/_helpers.tpl, from 3.3.0
    meaning: The selected cluster mode needs the value named in the error. Helm made no changes.
    causes:
      - cause: '`trustDomain` (the same on every member) or `nodeName` (unique to each) is not set.'
        if: {text: [trustDomain]}
      - cause: >-
          The joining member's `edgeSignerPki.alternativeIssuer` is not set to the first member's
          `<first-release>-edge-root-issuer` in the same namespace. Newer charts also accept `edgeSignerPki.caSecretName`.
        check: run `kubectl -n <namespace> get issuer`.
        if: {text: [alternativeIssuer]}
      - cause: The joining member's `endpoint` is not set to the first member's HOST:PORT, without `tls:`.
        if: {text: [endpoint]}
    steps:
      - repair: Add the value to your values file, and rerun your Helm command.
        warning: use the first member's trust domain and never change it; a member with a different one cannot join.

  - id: chart-address-missing
    title: Controller Helm chart requires clientApi.advertisedHost
    category: deployment
    severity: warning
    program: deployment
    texts:
      - You must set .Values.clientApi.advertisedHost # helm-charts ziti-controller/templates/configmap.yaml:163
    meaning: The address that clients and routers use to reach the controller is not set. Helm made no changes.
    causes:
      - cause: The upgrade set only some values, so Helm reset the others to the chart's defaults.
        check: run `helm -n <namespace> get values <release>`.
      - cause: The value has not been set yet for a new installation.
    steps:
      - case: the release exists
        repair: Save its current values.
        command: |-
          umask 077 &&
          helm -n {.namespace} get values {.release|the Helm release} -o yaml > saved-values.yaml
        run-on: a host with kubectl access
        warning: the file can contain passwords and tokens.
      - case: the release exists
        repair: Rerun the command with that file.
        command: helm -n {.namespace} upgrade {.release|the Helm release} openziti/ziti-controller --version {.chart-version|the chart version} -f saved-values.yaml
        warning: >-
          do not just set an arbitrary address. It would not match the certificates, and all your other values would
          be lost.
      - case: otherwise
        repair: Set `clientApi.advertisedHost` to the controller's permanent DNS name and rerun the command.

  - id: chart-token-missing
    title: Helm chart requires an enrollment token or identity
    category: deployment
    severity: warning
    program: deployment
    operation: enroll an identity
    texts:
      - For new installations without an existing secret, you must supply either 'zitiIdentity' # helm-charts ziti-edge-tunnel/templates/validation.yaml:7
      - You must set an enrollmentJwtSecretName, when using enrollmentJwtFromSecret # helm-charts ziti-router/templates/deployment.yaml:67
    meaning: The new tunneler or router has nothing to enroll with. Helm made no changes.
    causes:
      - {id: ziti-identity, if: {text: [zitiIdentity]}}
      - {id: enrollment-jwt-secret, if: {text: [enrollmentJwtSecretName]}}
    steps:
      - repair: Unless you already have its JWT, create an identity.
        command: ziti edge create identity {.name|a name for the identity} -o identity.jwt
        for: ziti-identity
      - repair: Repeat the Helm command with `--set-file zitiEnrollToken=identity.jwt` added.
        for: ziti-identity
      - repair: >-
          Store the router's JWT in a secret under the key `enrollmentJwt`, and name it in `enrollmentJwtSecretName`.
        command: kubectl -n {.namespace} create secret generic {.secret} --from-file=enrollmentJwt={.name}.jwt
        for: enrollment-jwt-secret

  - id: chart-listener-or-volume-not-found
    title: Helm values have a mismatched listener or certificate
    category: deployment
    severity: warning
    program: deployment
    texts:
      - 'No matching additionalVolume found for secretName: %s' # helm-charts ziti-controller/templates/_helpers.tpl:216
      - No matched listener host found # helm-charts ziti-router/templates/_helpers.tpl:81
      - Missing mountPath for certManager alt-server-cert # helm-charts ziti-controller/templates/configmap.yaml:309
      - must be distinct from .Values.edge.advertisedHost or SNI request routing will be ambiguous # helm-charts ziti-router/templates/configmap.yaml:112
    meaning: >-
      An additional certificate or listener references something undefined or reuses an address. Helm made no changes.
    causes:
      - cause: A secret or listener name is spelled differently in two places.
        check: search values.yaml for the name.
      - cause: An additional listener has the same address as the primary one.
        if: {text: [must be distinct]}
      - cause: An `altServerCerts` entry in `certManager` mode has no `mountPath`.
        if: {text: [Missing mountPath]}
    steps:
      - repair: Correct the name, address or `mountPath`, then rerun the command.

  - id: chart-needs-cert-manager
    title: cert-manager or trust-manager is not installed
    category: deployment
    severity: error
    program: deployment
    operation: initialize a controller
    texts:
      - no matches for kind "Certificate" in version "cert-manager.io/v1" # helm 3
      - no matches for kind "Issuer" in version "cert-manager.io/v1" # helm 3
      - no matches for kind "Bundle" in version "trust.cert-manager.io/v1alpha1" # helm 3
    meaning: >-
      The controller chart needs both to issue its certificates, but a required CRD is missing from the Kubernetes
      cluster. Helm made no changes.
    causes:
      - cause: They were never installed in this cluster.
        check: run `kubectl get crd | grep cert-manager.io`.
      - cause: Controller chart version 1 bundled them, and upgrading to version 2 removed them.
        check: run `helm -n <namespace> history <release>`.
    steps:
      - repair: If a controller is already installed, back up its certificates and keys.
        command: kubectl -n {.namespace} get secret -o yaml > secrets-copy.yaml
        warning: protect this file; anyone who has it can issue valid identities.
      - repair: Add the Jetstack Helm repository.
        command: helm repo add jetstack https://charts.jetstack.io
      - repair: Install cert-manager, unless `kubectl get deployment -A` already lists it.
        command: helm install cert-manager jetstack/cert-manager --namespace cert-manager --create-namespace --set crds.enabled=true --wait
      - repair: Install trust-manager if it is missing, pointing it to the controller's existing namespace.
        command: helm install trust-manager jetstack/trust-manager --namespace cert-manager --set app.trust.namespace={.namespace} --wait
        warning: >-
          trust-manager is cluster-wide and reads from only one namespace. If it is already installed, changing that
          can break its other users.
      - confirm: Rerun the Helm command for the controller, and confirm that it succeeds.

  - id: certificates-owned-by-nobody
    title: cert-manager install conflicts with existing CRDs
    category: deployment
    severity: error
    program: deployment
    texts:
      - CustomResourceDefinition "%s.cert-manager.io" in namespace "" exists and cannot be imported into the current release # helm 3.17
    meaning: >-
      Helm will not adopt CRDs from another release, often version 1 of the controller chart. Existing certificates
      keep working but are not renewed until cert-manager runs.
    causes:
      - cause: The controller chart was upgraded from version 1, which bundled cert-manager.
        check: run `helm -n <namespace> history <release>`.
      - cause: The cluster already runs cert-manager under another release name.
        check: run `kubectl get deployment -A | grep cert-manager`.
    steps:
      - case: cert-manager already runs separately from the controller chart
        repair: Use that installation.
      - case: the controller chart installed it
        repair: Back up all certificates and keys.
        command: kubectl -n {.namespace} get secret -o yaml > secrets-copy.yaml
        warning: >-
          do not delete the CRDs; that deletes every Certificate in the cluster. Protect the backup, which contains
          private keys.
      - case: the controller chart installed it
        repair: Download the chart to get its ownership migration script.
        command: helm pull openziti/ziti-controller --untar
      - case: the controller chart installed it
        repair: Run the script with the names and namespaces of the new releases.
        command: |-
          CM_NAMESPACE=cert-manager CM_RELEASE_NAME=cert-manager \
            TM_NAMESPACE=cert-manager TM_RELEASE_NAME=trust-manager \
            ZITI_NAMESPACE={.namespace} bash ziti-controller/files/chown-cert-manager.bash
        run-on: a host with kubectl access
      - case: the controller chart installed it
        repair: >-
          Install cert-manager and trust-manager under those names, as `zlog rules show chart-needs-cert-manager`
          describes.

  - id: certificate-helper-not-ready
    title: cert-manager or trust-manager webhook is not responding
    category: deployment
    severity: warning
    program: deployment
    texts:
      - failed calling webhook "webhook.cert-manager.io" # kube-apiserver 1.31
      - failed calling webhook "trust.cert-manager.io" # kube-apiserver 1.31
    harmless-note: This is expected for the first minute after installing cert-manager.
    retried: {}
    meaning: Kubernetes could not validate a resource, so Helm stopped. The release may be incomplete.
    causes:
      - cause: cert-manager is still starting.
        check: run `kubectl -n cert-manager get pods`.
      - cause: The cert-manager pods are not running.
        check: the pod list shows them pending or restarting.
      - cause: >-
          The control plane gets no response from the webhook, as when a private cluster's firewall blocks its port.
        confirmed-by: [context deadline exceeded, i/o timeout]
    steps:
      - repair: Wait for the deployments to become available.
        command: kubectl -n cert-manager wait --for=condition=Available deployment --all --timeout=180s
        expect: '`condition met` for each. Otherwise, `kubectl -n cert-manager describe pods` shows why.'
      - repair: Rerun the Helm command, with `upgrade --install` in place of `install`.
        expect: '`deployed`. If the webhook still times out, a firewall is blocking the control plane from its pod.'

  - id: trusted-certificates-not-distributed
    title: Pod is waiting for the ctrl-plane-cas ConfigMap
    category: deployment
    severity: critical
    program: deployment
    operation: initialize a controller
    texts:
      - configmap "%s-ctrl-plane-cas" not found # helm-charts ziti-controller/templates/ca-bundle.yaml
    capture: [age]
    harmless-note: This is expected for a minute or two during the first installation.
    retried: {}
    meaning: >-
      trust-manager publishes this CA bundle once the edge signer is issued. The controller and zrok cannot start
      without it.
    causes:
      - cause: trust-manager's trust namespace is not the controller's namespace.
        check: run `kubectl -n cert-manager get deploy trust-manager -o yaml | grep trust-namespace`.
      - cause: trust-manager is not installed or not running.
        check: run `kubectl get pods -A | grep trust-manager`.
      - cause: A certificate has not been issued yet.
        check: run `kubectl -n <namespace> get certificate`.
      - cause: >-
          The pod's namespace, such as zrok's, does not match `ctrlPlaneCasBundle.namespaceSelector`, or its chart
          references a different controller.
        check: run `kubectl get namespace --show-labels`.
    steps:
      - check: Check the status of the Bundle.
        command: kubectl describe bundles.trust.cert-manager.io
        expect: >-
          `source was not found` if the trust namespace is not the controller's, or a certificate is not issued yet. If
          the resource type is unknown, follow `zlog rules show chart-needs-cert-manager`.
      - case: the trust namespace is wrong
        repair: Correct it, keeping the chart version shown by `helm -n cert-manager list`.
        command: helm -n cert-manager upgrade trust-manager jetstack/trust-manager --version {.chart-version|the chart version} --reuse-values --set app.trust.namespace={.namespace}
        warning: >-
          trust-manager reads from only one namespace, so other bundles with sources in the old one will stop
          updating.
      - case: the pod's namespace is missing a label that `ctrlPlaneCasBundle.namespaceSelector` requires
        repair: Add it.
        command: kubectl label namespace {.other-namespace|the namespace of the pod} {.key}={.value}
      - confirm: Wait up to two minutes for the pod to start.
        command: kubectl -n {.namespace} get pods -w
        expect: '`Running`, with every container ready.'

  - id: trust-source-not-found
    title: trust-manager cannot find the bundle's source certificate
    category: deployment
    severity: error
    program: deployment
    operation: initialize a controller
    texts:
      - 'Bundle source was not found: %s' # trust-manager 0.14 pkg/bundle/bundle.go:155
      - bundle source was not found # trust-manager 0.14 pkg/bundle/bundle.go:142
    harmless-note: This is expected for a minute during the first installation.
    retried: {}
    meaning: >-
      The controller's certificate is not in the trust namespace, so the CA bundle is neither created nor updated.
    causes:
      - cause: trust-manager's trust namespace is not the controller's namespace.
        check: run `kubectl -n cert-manager get deploy trust-manager -o yaml | grep trust-namespace`.
      - cause: cert-manager has not issued the certificate yet.
        check: run `kubectl -n <namespace> get certificate`.
    steps:
      - check: Compare the trust namespace with that of the controller's secret.
        command: |-
          kubectl -n cert-manager get deploy trust-manager -o yaml | @search trust-namespace;
          kubectl get secret -A | @search edge-signer-secret
        expect: the same namespace twice. If they differ, follow `zlog rules show trusted-certificates-not-distributed`.
      - check: If the secret is not listed, find out why its certificate is not ready.
        command: kubectl -n {.namespace} describe certificate
        expect: the reason under `Conditions`. Pass it to `zlog explain` for its repair.

  - id: certificate-secret-not-there
    title: Controller pod is waiting for a certificate secret
    category: deployment
    severity: critical
    program: deployment
    operation: initialize a controller
    texts:
      - secret "%s-identity-secret" not found # helm-charts ziti-controller/templates/deployment.yaml
      - secret "%s-edge-signer-secret" not found # helm-charts ziti-controller/templates/deployment.yaml
    capture: [age]
    harmless-note: This is expected for a minute during the first installation.
    retried: {}
    explains: [trusted-certificates-not-distributed]
    meaning: cert-manager has not issued the certificate. The pod starts automatically once all of its secrets exist.
    causes:
      - cause: cert-manager is not running.
        check: run `kubectl -n cert-manager get pods`.
      - cause: The issuer is not ready, or a joining member references one outside its namespace.
        check: run `kubectl -n <namespace> get issuer`.
      - cause: The secret was deleted.
        check: cert-manager recreates it automatically.
    steps:
      - check: Find the certificates that are not ready.
        command: kubectl -n {.namespace} get certificate,issuer; kubectl -n {.namespace} describe certificate
        expect: >-
          False under READY. If an issuer is not ready, see `zlog rules show certificate-issuer-not-usable`. If all are
          ready but the pod still waits, follow `zlog rules show trusted-certificates-not-distributed` instead.
      - check: Check that cert-manager is running.
        command: kubectl -n cert-manager get pods
        expect: '`Running`, with every container ready. Otherwise, `kubectl -n cert-manager describe pods` shows why.'
        warning: >-
          do not delete secrets to start over. Without `edge-root-secret` or `edge-signer-secret`, enrolled routers
          and clients may stop trusting the controller.
      - confirm: Confirm that the pod is running and ready.
        command: kubectl -n {.namespace} get pods
        expect: STATUS `Running`, with every container counted in READY.

  - id: certificate-issuer-not-usable
    title: cert-manager issuer is not usable
    category: deployment
    severity: error
    program: deployment
    operation: load certificates
    texts:
      - Referenced issuer does not have a Ready status condition # cert-manager 1.16 certificaterequests/sync.go:127
      - Referenced "Issuer" not found # cert-manager 1.16 certificaterequests/sync.go:94
      - Referenced "ClusterIssuer" not found # cert-manager 1.16 certificaterequests/sync.go:94
      - 'Error getting keypair for CA issuer: %s' # cert-manager 1.16 issuer/ca/setup.go:37
    harmless-note: This is expected for a minute during the first installation.
    retried: {}
    meaning: This issuer cannot issue or renew certificates. Existing ones work until they expire.
    causes:
      - cause: The chain is still being issued, starting with the root and the signer.
        check: the messages stop shortly after installation.
      - cause: A joining member is in a different namespace from the first member's Issuer.
        check: run `kubectl get issuer -A`.
      - cause: The root or signer secret was deleted.
        check: run `kubectl -n <namespace> get secret | grep edge`.
      - {id: issuer-not-found, if: {text: ['"Issuer" not found']}}
    steps:
      - check: Find out which issuer is not ready and why.
        command: kubectl -n {.namespace} get issuer; kubectl -n {.namespace} describe issuer
        expect: the reason under `Conditions`. Just after an installation, the issuers become ready within minutes.
      - repair: If this is a joining member, install it in the namespace of the first member's Issuer.
        for: issuer-not-found
      - repair: >-
          If a secret was deleted, extract only that secret from your backup, remove `uid` and `resourceVersion`, and
          apply it.
        command: kubectl -n {.namespace} apply -f {.one-secret|the file with that secret}
        warning: >-
          never apply the whole backup; it would restore old passwords and Helm state. If cert-manager generates a new
          root or signer instead, enrolled routers and clients may stop trusting the controller.
      - confirm: Confirm that the issuers and certificates are ready.
        command: kubectl -n {.namespace} get issuer,certificate
        expect: True in every READY column.

  - id: certificate-being-issued
    title: cert-manager is issuing a new certificate
    category: deployment
    severity: info
    program: deployment
    operation: renew a certificate
    texts:
      - Issuing certificate as Secret does not exist # cert-manager 1.16 policies/checks.go:45
    meaning: Issuance normally takes seconds. If the message persists for minutes, the issuer is not ready.

  - id: chart-pki-notice
    title: Controller Helm chart printed its PKI deprecation notice
    category: deployment
    severity: info
    program: deployment
    operation: load certificates
    texts:
      - PKI DEPRECATION NOTICE # helm-charts ziti-controller/templates/NOTES.txt:10
    meaning: >-
      Chart version 3 uses a single root CA and prints this on every install or upgrade. After upgrading from version
      2, restart the controller and routers once to load the new certificates.
    steps:
      - repair: If you upgraded from chart version 2, wait for the new certificate.
        command: kubectl -n {.namespace} wait certificate.cert-manager.io {deployment|the deployment of the controller}-web-identity-cert --for condition=Ready=True --timeout 120s
      - repair: Restart the controller and routers.
        command: kubectl -n {.namespace} rollout restart deployment {deployment|the deployment of the controller} {.router-deployment|the deployment of a router}
        warning: this drops connections through the routers until clients reconnect.
        impact: stop
      - repair: Keep the old PKI resources at least until every router and client has reconnected.
        warning: deleting their secrets prevents a rollback to chart version 2.
