version: 1

signatures:
  - id: helm-operation-hangs
    title: Helm thinks that another change is still running
    category: deployment
    severity: warning
    program: deployment
    texts:
      - another operation (install/upgrade/rollback) is in progress # helm 3.17 pkg/action/action.go:62
    meaning: >-
      An earlier helm command for this release was interrupted, or still runs. Helm refuses every further one. What runs
      in the cluster is not affected.
    causes:
      - cause: somebody ended the command with Ctrl-C, or the connection or pipeline broke
        check: helm -n NAMESPACE history RELEASE shows `pending-…` as the last state
      - cause: somebody else works on it now
        check: ask the others
    steps:
      - do: See since when the last state is pending. If it is only some minutes, wait.
        command: helm -n {.namespace} history {.release|the Helm release}
        machine: where kubectl reaches the cluster
      - do: >-
          Otherwise delete only the record of that interrupted step; N is its number in the list. This changes nothing
          that runs.
        command: kubectl -n {.namespace} delete secret sh.helm.release.v1.{.release|the Helm release}.vN
        machine: where kubectl reaches the cluster
        danger: >-
          Only the last one, and only if it is pending. Never use `helm uninstall` to solve this: the chart also deletes
          the volume with the database and all identities.
      - do: Run the same command again, with the same values.
        machine: where kubectl reaches the cluster
        danger: >-
          `helm rollback` instead can bring back an older controller, which does not open a database that the newer one has
          upgraded.

  - id: helm-gave-up-waiting
    title: Helm gave up waiting; the change was made
    category: deployment
    severity: error
    program: deployment
    texts:
      - 'UPGRADE FAILED: context deadline exceeded' # helm 3.17
      - 'INSTALLATION FAILED: context deadline exceeded' # helm 3.17
      - 'UPGRADE FAILED: timed out waiting for the condition' # helm 3
      - 'INSTALLATION FAILED: timed out waiting for the condition' # helm 3
    meaning: >-
      Helm has sent everything to the cluster, but not all pods became ready in its time, usually 5 minutes. The cluster
      goes on trying. The reason is in the pods, not in Helm.
    causes:
      - cause: a pod does not start
        check: kubectl -n NAMESPACE get pods
      - cause: it only needs longer, for example to load the image or upgrade the database
        check: a moment later the pods are ready
    steps:
      - do: See which pod is not ready, and read the last lines of its description.
        command: kubectl -n {.namespace} get pods; kubectl -n {.namespace} describe pod {.pod} | tail -20
        machine: where kubectl reaches the cluster
      - do: 'If all are ready by then, run the same command again: Helm then notes success.'
        machine: where kubectl reaches the cluster
        danger: >-
          Never use `helm uninstall` to solve this: the chart also deletes the volume with the database and all
          identities.

  - id: helm-rolled-back-by-itself
    title: Helm has taken the change back by itself
    category: deployment
    severity: critical
    program: deployment
    attempt: open or upgrade the database
    texts:
      - failed, and has been rolled back due to atomic being set # helm 3.17 pkg/action/upgrade.go:538
      - failed, and has been uninstalled due to atomic being set # helm 3.17 pkg/action/install.go:512
    meaning: >-
      The command had the option `--atomic`: when the pods were not ready in time, Helm went back to the earlier release,
      or removed the new installation, its volume included. An earlier controller cannot open a database that the newer
      one has already upgraded.
    causes:
      - cause: the pods did not become ready in time
        check: kubectl -n NAMESPACE get events --sort-by=.lastTimestamp | tail -30
    steps:
      - do: See whether the earlier controller runs.
        command: kubectl -n {.namespace} get pods; kubectl -n {.namespace} logs deploy/ziti-controller -c ziti-controller --tail 30
        machine: where kubectl reaches the cluster
      - do: >-
          If it says `Unsupported edge datastore version`, upgrade again without `--atomic`, and fix what keeps the pods
          from being ready.
        command: helm -n {.namespace} upgrade {.release|the Helm release} openziti/ziti-controller --version {.chart-version|the version of the chart} -f values.yaml
        machine: where kubectl reaches the cluster
        danger: Do not delete the volume or the database. See `older-program-on-newer-database`.

  - id: helm-name-in-use
    title: A release of this name exists already
    category: deployment
    severity: warning
    program: deployment
    texts:
      - cannot re-use a name that is still in use # helm 3.17 pkg/action/install.go:547
    meaning: >-
      `helm install` makes new releases only, and this one already exists, perhaps from a failed first try. Nothing was
      changed.
    steps:
      - do: Use `helm upgrade --install` with the same values.
        command: helm -n {.namespace} upgrade --install {.release|the Helm release} openziti/{.chart} --version {.chart-version|the version of the chart} -f values.yaml
        machine: where kubectl reaches the cluster
        danger: >-
          Never use `helm uninstall` to solve this: the chart also deletes the volume with the database and all
          identities.

  - id: kubernetes-not-reachable
    title: The server that the command asks does not answer
    category: deployment
    severity: warning
    program: deployment
    texts:
      - Kubernetes cluster unreachable # helm 3.17 pkg/kube/client.go:129
      - The connection to the server %s was refused - did you specify the right host or port? # kubectl; ziti/cmd/helpers, until 0.31
    meaning: >-
      Nothing listens at the address that the command asked. This says nothing about what else runs there. kubectl, helm and
      older `ziti` programs say it in the same words; the port tells which.
    causes:
      - cause: '`localhost:8080`: kubectl or helm has no access file, as with `sudo` or k3s'
        check: echo $KUBECONFIG; ls ~/.kube/config
      - cause: '`:1280`: the controller does not run, or listens on another address; `localhost` may mean ::1'
        check: sudo ss -ltnp 'sport = :1280'
      - cause: the cluster or the controller is down or behind a VPN
    steps:
      - do: With `localhost:8080`, name the access file. On k3s it is this one.
        command: export KUBECONFIG=/etc/rancher/k3s/k3s.yaml
        machine: on the k3s host, as root
      - do: With `:1280`, see whether the controller runs, and at which address it listens.
        command: sudo ss -ltnp 'sport = :1280'
        machine: the controller's host
      - do: For kubectl and helm, see which cluster they use.
        command: kubectl config current-context; kubectl get nodes
        machine: where kubectl reaches the cluster

  - id: helm-hook-failed
    title: An additional step of the upgrade failed
    category: deployment
    severity: warning
    program: deployment
    texts:
      - 'post-upgrade hooks failed: %s' # helm 3.17 pkg/action/upgrade.go:468
      - 'failed post-install: %s' # helm 3.17 pkg/action/install.go:477
    meaning: >-
      The upgrade itself was made; a step after it failed. In the chart ziti-host this is the step that moves the identity
      from a secret into a volume.
    causes:
      - cause: the volume cannot be made or mounted
        check: kubectl -n NAMESPACE get pvc
      - cause: an image of the step cannot be loaded
        check: kubectl -n NAMESPACE get pods
    steps:
      - do: 'Save the secrets: the identity may still be in one of them.'
        command: kubectl -n {.namespace} get secret -o yaml > secrets-copy.yaml
        machine: where kubectl reaches the cluster
        danger: The file contains private keys.
      - do: Read what the step says.
        command: kubectl -n {.namespace} get jobs,pods; kubectl -n {.namespace} logs job/{.job} --all-containers
        machine: where kubectl reaches the cluster
      - do: Fix that, and run the same upgrade again.
        machine: where kubectl reaches the cluster
