# Helm errors.
version: 1

signatures:
  - id: helm-operation-hangs
    title: Helm release is locked by another operation in progress
    category: deployment
    severity: warning
    program: deployment
    texts:
      - another operation (install/upgrade/rollback) is in progress # helm 3.17 pkg/action/action.go:62
    meaning: >-
      An earlier Helm command is still running or was interrupted, which blocks further changes. Running workloads are
      unaffected.
    causes:
      - cause: The command was interrupted by Ctrl-C, a dropped connection or a failed pipeline.
        check: the last revision in `helm -n <namespace> history <release>` is `pending-…`.
      - cause: Another operator is updating the release.
        check: ask your team.
    steps:
      - check: Check how long the last revision has been pending. If it is only a few minutes, wait.
        command: helm -n {.namespace} history {.release|the Helm release}
      - repair: If the revision is stuck, delete its release secret.
        command: kubectl -n {.namespace} delete secret sh.helm.release.v1.{.release|the Helm release}.v{.revision|the number of the pending revision}
        warning: >-
          delete only the last revision, and only if it is pending. Never run `helm uninstall`; it also deletes the
          volume with the database and all identities.
        risky: true
      - repair: Rerun the Helm command with the same values.
        warning: avoid `helm rollback`; an older controller cannot open a database that the newer one has migrated.

  - id: helm-gave-up-waiting
    title: Helm timed out waiting for pods to become ready
    category: deployment
    severity: error
    program: deployment
    texts:
      - 'UPGRADE FAILED: context deadline exceeded' # helm 3.17
      - 'INSTALLATION FAILED: context deadline exceeded' # helm 3.17
      - 'UPGRADE FAILED: timed out waiting for the condition' # helm 3
      - 'INSTALLATION FAILED: timed out waiting for the condition' # helm 3
    meaning: >-
      The changes were applied, but some pods were not ready within the timeout, usually 5 minutes. Kubernetes
      continues the rollout.
    causes:
      - cause: A pod is failing to start.
        check: run `kubectl -n <namespace> get pods`.
      - cause: An image pull or database migration is taking longer than the timeout.
        check: the pods become ready shortly afterward.
    steps:
      - check: Find the pod that is not ready and read its events.
        command: kubectl -n {.namespace} get pods; kubectl -n {.namespace} get events --sort-by=.lastTimestamp
        expect: >-
          every pod ready if the rollout was only slow. Otherwise, pass the Warning events to zlog for their repair.
      - repair: >-
          Rerun the Helm command once all pods are ready, so that the release is marked as deployed. Use `upgrade` in
          place of `install`.
        warning: never run `helm uninstall` to fix this; it also deletes the volume with the database and all identities.

  - id: helm-rolled-back-by-itself
    title: Helm rolled back or uninstalled the release because of --atomic
    category: deployment
    severity: critical
    program: deployment
    texts:
      - failed, and has been rolled back due to atomic being set # helm 3.17 pkg/action/upgrade.go:538
      - failed, and has been uninstalled due to atomic being set # helm 3.17 pkg/action/install.go:512
      - 'Error: UPGRADE FAILED: release %s failed, and has been rolled back due to atomic being set' # in a terminal
      - 'Error: INSTALLATION FAILED: release %s failed, and has been uninstalled due to atomic being set'
    capture:
      helm-release: {field: msg, regex: '\brelease ([\w.-]+) failed, and'}
    meaning: >-
      The release failed, so Helm restored the previous revision or removed the new installation and its
      volume. A rolled-back controller cannot open a database that the newer version has migrated.
    causes:
      - cause: The pods did not become ready before the timeout.
        check: run `kubectl -n <namespace> get events --sort-by=.lastTimestamp | tail -30`.
        confirmed-by: ['being set: context deadline exceeded', 'being set: timed out waiting']
      - cause: Kubernetes rejected a resource, or a hook failed.
        check: read the rest of the error.
      - {id: uninstalled, if: {text: [has been uninstalled]}}
    steps:
      - check: If {helm-release|the release} is a controller, check that it is running after the rollback.
        command: kubectl -n {.namespace} get pods; kubectl -n {.namespace} logs deploy/{deployment|the deployment of the controller} -c ziti-controller --tail 30
        for: not uninstalled
      - case: the controller logs `Unsupported edge datastore version`
        repair: Rerun your upgrade without `--atomic`, and fix the readiness failure.
        warning: do not delete the volume or the database. See `database-too-new`.
        for: not uninstalled
      - case: otherwise
        repair: Fix the error and rerun the command without `--atomic`, so that failed pods remain to inspect.
        for: not uninstalled
      - repair: Fix the error and install again without `--atomic`, so that failed pods remain to inspect.
        for: uninstalled
    samples:
      match: ['{"level":"error","msg":"Error: UPGRADE FAILED: release ctrl failed, and has been rolled back due to atomic being set: context deadline exceeded"}']

  - id: helm-name-in-use
    title: Helm release name is already in use
    category: deployment
    severity: warning
    program: deployment
    texts:
      - cannot re-use a name that is still in use # helm 3.17 pkg/action/install.go:547
    meaning: '`helm install` made no changes because the release exists, possibly from a failed attempt.'
    steps:
      - repair: >-
          If the release is your own earlier attempt, upgrade it with the same values. Otherwise, choose another name.
        command: |-
          helm -n {.namespace} upgrade --install {.release|the Helm release} openziti/{.chart} \
            --version {.chart-version|the chart version} --reuse-values -f {.values|your values file}
        warning: >-
          never run `helm uninstall` to fix this; it also deletes the volume with the database and all identities.

  - id: kubernetes-not-reachable
    title: Kubernetes API or controller is unreachable
    category: deployment
    severity: warning
    program: deployment
    texts:
      - Kubernetes cluster unreachable # helm 3.17 pkg/kube/client.go:129
      - The connection to the server %s was refused - did you specify the right host or port? # kubectl; ziti/cmd/helpers, until 0.31
    meaning: >-
      The command could not connect to its server. `kubectl` and older `ziti` CLIs report a refused connection in the
      same words, so identify the server by its port.
    causes:
      - id: no-kubeconfig
        cause: '`kubectl` or `helm` has no kubeconfig, which is common with `sudo` or k3s.'
        check: run `echo $KUBECONFIG; ls ~/.kube/config`.
        if: {text: ['localhost:8080']}
      - id: controller-down
        cause: Port 1280 is the default for the controller's API, and nothing accepted the connection at that address.
        check: run `sudo ss -ltnp 'sport = :1280'`.
        if: {text: [':1280']}
      - cause: The Kubernetes cluster or the controller is down, or requires a VPN.
    steps:
      - repair: Set `KUBECONFIG` to your kubeconfig file. The path shown is for k3s.
        command: export KUBECONFIG=/etc/rancher/k3s/k3s.yaml
        run-on: the k3s host, as root
        for: no-kubeconfig
      - check: Check that the controller is listening, and on which address.
        command: '@show-port 1280'
        expect: a `ziti` process on the address that you used. If nothing is listed, start the controller.
        run-on: the controller's host
        for: controller-down
      - check: If the command was `kubectl` or `helm`, check its current context.
        command: kubectl config current-context; kubectl get nodes
        expect: >-
          the intended cluster and its nodes. Select another with `kubectl config use-context <name>`. If the right one
          does not respond, start it or connect to its VPN.

  - id: helm-hook-failed
    title: Helm post-install or post-upgrade hook failed
    category: deployment
    severity: warning
    program: deployment
    texts:
      - 'post-upgrade hooks failed: %s' # helm 3.17 pkg/action/upgrade.go:468
      - 'failed post-install: %s' # helm 3.17 pkg/action/install.go:477
    capture:
      job: {field: msg, regex: '\bjob ([\w.-]+) failed'}
    meaning: >-
      The release was applied, but a follow-up job failed. In the `ziti-host` chart, that job migrates the identity
      from a secret to a volume.
    causes:
      - cause: The volume cannot be provisioned or mounted.
        check: run `kubectl -n <namespace> get pvc`.
      - cause: The hook's image cannot be pulled.
        check: run `kubectl -n <namespace> get pods`.
    steps:
      - repair: Back up the secrets, which may still hold the identity.
        command: kubectl -n {.namespace} get secret -o yaml > secrets-copy.yaml
        warning: protect this file; it contains private keys.
        for: any
      - check: Find the hook's job.
        command: kubectl -n {.namespace} get jobs,pods
        if: {unknown: job}
      - check: Read the hook job's log.
        command: kubectl -n {.namespace} logs job/{job} --all-containers --ignore-errors
        expect: an error just before the exit. Pass those lines to zlog for its repair.
      - repair: If you have repaired what the job reported, rerun the command. Use `upgrade` in place of `install`.
