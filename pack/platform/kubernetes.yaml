# Kubernetes pod, volume and probe errors.
version: 1

signatures:
  - id: volume-settings-cannot-change
    title: 'Helm upgrade failed: PVC settings are immutable'
    category: deployment
    severity: warning
    program: deployment
    texts:
      - spec is immutable after creation except resources.requests # kubernetes 1.31
      - only dynamically provisioned pvc can be resized # kubernetes 1.31
    meaning: >-
      Kubernetes rejected a change to an existing volume's size, class or type. The rest of the upgrade may have been
      applied.
    causes:
      - cause: The `persistence` values changed, or the values file was omitted.
        check: run `helm -n <namespace> get values <release>`.
    steps:
      - check: List the current PVC settings.
        command: kubectl -n {.namespace} get pvc -o wide
        expect: the size, access modes and storage class that the values must keep.
      - repair: Set `persistence` (`pvc` for the tunneler) to match them, and rerun your upgrade with `--reuse-values`.
        warning: do not delete the PVC; you would lose the database and all identities.

  - id: pod-crashes-again-and-again
    title: Pod is in CrashLoopBackOff
    category: deployment
    severity: critical
    symptom: true
    program: deployment
    texts:
      - Back-off restarting failed container # kubernetes 1.31
      - {text: Back-off restarting failed container %s in pod %s_%s(%s), values: [_, pod, namespace]} # kubernetes 1.31
      - CrashLoopBackOff # kubernetes 1.31
      - container is in CrashLoopBackOff # zlog collect
    meaning: A container exits soon after every start, and Kubernetes restarts it with a backoff of up to five minutes.
    causes:
      - cause: The process fails at startup.
        check: read the end of the previous container's log.
      - cause: The container runs out of memory.
        check: the pod description shows `OOMKilled`.
    steps:
      - investigate: Read the previous container's log.
        command: kubectl -n {.namespace} logs {.pod} --all-containers --ignore-errors --previous --tail 50
        expect: an error just before the exit. Pass those lines to zlog for its repair.
      - investigate: If the log is empty, check the termination reason.
        command: kubectl -n {.namespace} describe pod {.pod} | grep -A5 'Last State'
        expect: a reason under `Last State`, such as `OOMKilled`.
      - repair: >-
          Restart the deployment once the cause is fixed, to skip the backoff. For `ziti-edge-tunnel`, replace
          `deployment` with `daemonset`.
        command: kubectl -n {.namespace} rollout restart deployment {.deployment|the deployment name}
        warning: do not delete the pod's PVC; its data would be lost.
      - confirm: Confirm that the pod is running and ready.
        command: kubectl -n {.namespace} get pods
        expect: STATUS `Running`, with every container counted in READY.

  - id: pod-image-cannot-be-loaded
    title: Pod cannot pull its image (ImagePullBackOff)
    category: deployment
    severity: critical
    program: deployment
    texts:
      - Back-off pulling image "%s # kubernetes 1.31 image_manager.go:148
      - Failed to pull image "%s # kubernetes 1.31 image_manager.go:159
      - ImagePullBackOff # kubernetes 1.31
    meaning: The node failed to pull the image, so the pod cannot start.
    causes:
      - cause: The version in `image.tag` does not exist.
        check: run `kubectl -n <namespace> get pod <pod> -o yaml | grep image:`.
        confirmed-by: [not found]
      - cause: The registry is rate-limiting pulls.
        confirmed-by: ['429', toomanyrequests]
      - cause: The node cannot reach the registry.
        confirmed-by: [no such host, i/o timeout]
      - cause: The registry is reached through the `ziti-edge-tunnel` pod that is being replaced.
        check: the registry is an OpenZiti service.
    steps:
      - check: Read the pull error in the pod's events.
        command: kubectl -n {.namespace} describe pod {.pod} | tail -20
        expect: '`not found` for a wrong tag, or a DNS error or timeout for an unreachable registry.'
      - case: '`image.tag` is wrong'
        repair: Correct it, and upgrade the release.
        command: |-
          helm -n {.namespace} upgrade {.release|the Helm release} openziti/{.chart} \
            --version {.chart-version|the chart version} --reuse-values --set image.tag={.tag|an existing version}
        warning: do not downgrade a controller; an older version cannot open the newer database.
      - case: the registry is reachable only through the tunneler
        repair: Load the image onto the node manually or roll back.
        command: helm -n {.namespace} rollback {.release|the Helm release}
        warning: roll back only the tunneler's release; a rolled-back controller may not open its database.
      - case: the error is `toomanyrequests`
        repair: Wait, or set a pull secret as `zlog rules show image-source-limits-downloads` describes.
      - case: otherwise
        repair: Restore the node's DNS and its HTTPS access to the registry. Kubernetes retries the pull.
      - confirm: Confirm that the pod is running and ready.
        command: kubectl -n {.namespace} get pods
        expect: STATUS `Running`, with every container counted in READY.

  - id: pod-killed-for-memory
    title: Pod was OOMKilled
    headline: 'Pod {pod} was OOMKilled, and its restart count is {restarts}'
    resolved-headline: 'Pod {pod} was OOMKilled, and has restarted'
    class: resource
    category: deployment
    severity: critical
    program: deployment
    operation: stay running
    texts:
      - 'Reason: %sOOMKilled' # kubernetes 1.31
      - 'Reason:       OOMKilled' # as kubectl describe prints it
      - 'reason: OOMKilled' # kubernetes 1.31
      - container was OOMKilled # zlog collect
    capture: # the intake adds these to a line of kubectl describe
      pod: {field: msg, regex: '\(pod=(\S+)'}
      pod-container: {field: msg, regex: 'container=(\S+)'}
      restarts: {field: msg, regex: 'restarts=(\d+)'}
      looping: {field: msg, regex: 'looping=(yes)'}
      running: {field: msg, regex: 'running=(yes)'}
      memory-limit: {field: msg, regex: 'memoryLimit=(\w+)'}
    meaning: >-
      In {pod|the pod}, {pod-container|a container} exceeded its {memory-limit|memory} limit or the node's memory. All of its connections dropped.
    resolved-meaning: >-
      In {pod|the pod}, {pod-container|a container} exceeded its {memory-limit|memory} limit or the node's memory, and Kubernetes restarted it.
    causes:
      - cause: "`resources.limits.memory` is too low; the charts' 128Mi is only an example."
        check: run `kubectl -n <namespace> get pod <pod> -o yaml | grep -A6 resources`.
      - cause: The process is leaking memory.
        check: track `kubectl top pod` over several days.
    steps:
      - check: Look up the pod's memory limit.
        command: kubectl -n {.namespace} describe pod {.pod} | grep -A4 -i limits
        expect: a `memory` limit, unless the node itself ran out of memory.
        if: {unknown: memory-limit}
      - prevent: >-
          Raise `resources.limits.memory`, and upgrade the release. Without a limit, give the node more memory instead.
          If memory use keeps growing, also upgrade OpenZiti.
        command: |-
          helm -n {.namespace} upgrade {.release|the Helm release} openziti/{.chart} \
            --version {.chart-version|the chart version} --reuse-values --set resources.limits.memory={.limit|a higher limit, such as 1Gi}
        warning: replacing the pod drops its connections.
      - confirm: Confirm that the pod's restart count has stopped rising.
        command: kubectl -n {.namespace} get pods
        expect: the same number under RESTARTS a few minutes apart.
    see-also: For a Docker container, see `container-killed-for-memory`.

  - id: pod-container-terminated
    title: Container in a pod exited
    category: deployment
    severity: info
    program: deployment
    texts:
      - container has terminated # zlog collect
    capture:
      restarts: {field: msg, regex: 'restarts=(\d+)'}
    meaning: Kubernetes recorded the exit code. The end of the container's log usually shows the cause.
    samples:
      match: ['{"level":"error","msg":"container has terminated (container=ziti-controller reason=Error exitCode=2 restarts=1)"}']

  - id: pod-container-not-running
    title: Container in a pod exited and is not running
    category: deployment
    severity: critical
    symptom: true
    program: deployment
    operation: stay running
    texts:
      - 'container is not running (pod=%s)' # zlog collect
      - 'State:          Terminated' # kubectl describe; the intake keeps it only after a failure
    capture:
      pod: {field: msg, regex: '\(pod=(\S+)'}
      code: {field: msg, regex: 'exitCode=(\d+)'}
    harmless: [{stop: 15s}]
    meaning: Kubernetes reports exit code {code} for a container of {pod|the pod}.
    resolved-meaning: Kubernetes reported exit code {code} for a container of {pod|the pod}.
    steps:
      - investigate: Read the end of the pod's logs.
        command: kubectl -n {.namespace} logs {.pod} --all-containers --ignore-errors --tail 50
        expect: an error just before the exit, unless the code is 137, for SIGKILL.
      - repair: If Kubernetes does not restart the container, replace the pod.
        warning: do not delete the pod's PVC; its data would be lost.
      - confirm: Confirm that the pod is running and ready.
        command: kubectl -n {.namespace} get pods
        expect: STATUS `Running`, with every container counted in READY.
    samples:
      match: ['{"level":"error","msg":"container is not running (pod=er1 container=ziti-router reason=Error exitCode=137 restarts=0)"}']

  - id: pod-container-running
    title: Kubernetes restarted a container
    category: deployment
    severity: info
    program: deployment
    operation: stay running
    texts:
      - 'State:          Running' # kubectl describe; the intake keeps it only after an exit
    meaning: Kubernetes restarted the container after its last exit.
    samples:
      match: ['{"level":"error","msg":"State:          Running"}']

  - id: pod-waits-for-volume
    title: Pod is pending on an unbound PersistentVolumeClaim
    category: deployment
    severity: critical
    program: deployment
    operation: initialize a controller
    texts:
      - pod has unbound immediate PersistentVolumeClaims # kubernetes 1.31
      - no persistent volumes available for this claim and no storage class is set # kubernetes 1.31
    retried: {}
    meaning: A pod cannot be scheduled before a volume is provisioned for its claim.
    causes:
      - cause: The cluster has no default storage class.
        check: '`kubectl get storageclass` lists none as `(default)`.'
        confirmed-by: [no storage class is set]
      - cause: The storage class does not support the access mode, such as the tunneler chart's `ReadWriteMany`.
        check: run `kubectl -n <namespace> describe pvc`.
      - cause: The storage provider is out of capacity.
        check: read the PVC's events.
    steps:
      - check: Find out why provisioning failed.
        command: kubectl get storageclass; kubectl -n {.namespace} get pvc; kubectl -n {.namespace} describe pvc
        expect: the reason under the pending claim's Events.
      - case: this is a new installation without a suitable storage class
        repair: >-
          Set `persistence.storageClass` (`pvc.storageClass` for the tunneler), delete the unbound PVC and upgrade.
        command: kubectl -n {.namespace} delete pvc {.name|the unbound PVC}
        warning: delete the PVC only if it is Pending and was never Bound; otherwise it holds the database or identity.
        risky: true
      - case: a multi-node tunneler has no `ReadWriteMany` storage
        repair: Supply an enrolled identity with `secret.existingSecretName`, which disables certificate renewal.
      - case: the storage provider is out of capacity
        repair: Add capacity or raise the quota. Kubernetes retries the claim.
      - confirm: Confirm that the pod is running and ready.
        command: kubectl -n {.namespace} get pods
        expect: STATUS `Running`, with every container counted in READY.

  - id: volume-waits-for-pod
    title: PVC is waiting for its first consumer
    category: deployment
    severity: info
    program: deployment
    texts:
      - waiting for first consumer to be created before binding # kubernetes 1.31 pv_controller.go:307
    meaning: >-
      This is normal: the volume is provisioned when a pod that uses it is scheduled. If the wait continues, find out
      why the pod is unschedulable.

  - id: volume-still-held-by-old-pod
    title: 'Multi-Attach error: volume is attached to another node'
    category: deployment
    severity: error
    program: deployment
    texts:
      - Multi-Attach error for volume "%s # kubernetes 1.31
      - {text: Multi-Attach error for volume "%s" Volume is already used by pod(s) %s, values: [_, old-pod]}
    harmless-note: This is expected for a few minutes after a pod moves between nodes.
    retried: {limit: 10m}
    meaning: The volume supports only one node at a time, so the new pod waits for the old one to release it.
    causes:
      - cause: The old pod is still terminating.
        check: run `kubectl -n <namespace> get pods -o wide`.
      - cause: The old pod's node is down and cannot detach the volume.
        check: run `kubectl get nodes`.
      - cause: An older router chart starts the new pod before stopping the old one.
        check: run `kubectl -n <namespace> get deploy <name> -o yaml | grep -A3 strategy`.
    steps:
      - check: Find the old pod and its node.
        command: kubectl -n {.namespace} get pods -o wide; kubectl get nodes
        expect: a second pod of the deployment. If its node is `NotReady`, find out whether the node is powered off.
      - case: the old pod is still running
        repair: Scale its deployment to 0 and back. A deleted pod would be recreated.
        command: |-
          kubectl -n {.namespace} scale --replicas=0 deployment/{.deployment|the deployment name} &&
          kubectl -n {.namespace} wait --for=delete pod/{.old-pod} --timeout=120s;
          kubectl -n {.namespace} scale --replicas=1 deployment/{.deployment|the deployment name}
        warning: this drops connections through that pod.
      - case: you have confirmed that the node is powered off
        repair: Force-delete the old pod.
        command: kubectl -n {.namespace} delete pod {.old-pod} --force --grace-period=0
        warning: >-
          do not force-delete if the node may only be partitioned; two controllers could write to the same database
          and corrupt it.
        risky: true
      - confirm: Confirm that the pod is running and ready.
        command: kubectl -n {.namespace} get pods
        expect: STATUS `Running`, with every container counted in READY.
    see-also: See the known bug openziti/helm-charts#357.

  - id: pod-finds-no-node
    title: Pod cannot be scheduled on any node
    category: deployment
    severity: critical
    program: deployment
    texts:
      - '0/%s nodes are available: %s' # kubernetes 1.31 scheduler/framework/types.go:384
      - node(s) had volume node affinity conflict # kubernetes 1.31
      - node(s) didn't have free ports for the requested pod ports # kubernetes 1.31
    retried: {}
    meaning: A pod stays Pending while no node meets its requirements.
    causes:
      - id: no-capacity
        cause: The nodes have insufficient memory or CPU.
        check: run `kubectl describe nodes | grep -A6 Allocated`.
        if: {text: [Insufficient memory, cpu]}
      - id: volume-elsewhere
        cause: The volume is in a different zone or on a node that no longer exists.
        check: run `kubectl get pv -o wide; kubectl get nodes`.
        if: {text: [volume node affinity conflict]}
      - id: host-port-taken
        cause: Another pod is using the same host port.
        check: run `kubectl get pods -A -o wide`.
        if: {text: [free ports]}
      - cause: The pod does not tolerate a node taint.
        check: run `kubectl describe node <node> | grep Taint`.
        if: {text: [untolerated taint]}
    steps:
      - check: Read the pod's scheduling events.
        command: kubectl -n {.namespace} describe pod {.pod} | tail -10
        expect: a `FailedScheduling` event that says why no node fits.
      - case: the nodes have too little memory or CPU
        repair: Add a node, or lower `resources.requests` in the Helm values and upgrade the release.
        for: no-capacity
      - case: the volume is on another node
        repair: Bring back or uncordon a node that fits the volume's `Node Affinity`, which `kubectl describe pv` shows.
        warning: do not delete a PVC that is bound to a missing node. Restore the node or its data first.
        for: volume-elsewhere
      - case: the host port is taken
        repair: >-
          Move the pod that holds the host port, or choose another port in the Helm values and upgrade the release.
        for: host-port-taken
      - case: a taint excludes the nodes that the pod belongs on
        repair: Add the taint to `tolerations` in the Helm values, and upgrade the release.
      - case: otherwise
        repair: Adjust `nodeSelector` or the setting that the event names in the Helm values, and upgrade the release.
      - confirm: Confirm that the pod is running and ready.
        command: kubectl -n {.namespace} get pods
        expect: STATUS `Running`, with every container counted in READY.

  - id: secret-lacks-a-key
    title: Kubernetes secret is missing a required key
    category: deployment
    severity: critical
    program: deployment
    texts:
      - couldn't find key %s in Secret %s # kubernetes 1.31
      - {text: couldn't find key %s in Secret %s/%s, values: [_, namespace, name]} # kubernetes 1.31
    meaning: The secret exists but does not contain the key that the pod references, so the container cannot start.
    causes:
      - id: admin-user
        cause: A custom admin secret does not use the keys `admin-user` and `admin-password`.
        check: list the secret's keys.
        if: {text: [admin-user, admin-password]}
      - cause: A custom router enrollment secret does not use the key `enrollmentJwt`.
        check: list the secret's keys.
        if: {text: [enrollmentJwt]}
    steps:
      - check: List the secret's keys, to compare them with the one in the error.
        command: kubectl -n {.namespace} describe secret {.name}
      - repair: >-
          If it is the controller's admin secret, recreate it with the correct keys. The pod then starts automatically.
        command: kubectl -n {.namespace} create secret generic {.name} --from-literal=admin-user=admin --from-literal=admin-password={.password} --dry-run=client -o yaml | kubectl apply -f -
        warning: >-
          use the controller's current password, because changing the secret does not change it. The command leaves
          the password in your shell history.
        for: admin-user
      - repair: Add the value, base64-encoded, under the key that the error names.
        command: kubectl -n {.namespace} edit secret {.name}
        for: not admin-user
      - confirm: Confirm that the pod is running and ready.
        command: kubectl -n {.namespace} get pods
        expect: STATUS `Running`, with every container counted in READY.

  - id: pod-forbidden-by-policy
    title: Pod violates the namespace's PodSecurity policy
    category: deployment
    severity: error
    program: deployment
    texts:
      - violates PodSecurity "%s # pod-security-admission 0.31
      - would violate PodSecurity "%s # pod-security-admission 0.31
    harmless-note: A `would violate` message is only a warning, and the pod still starts.
    harmless:
      - {when: {text: would violate PodSecurity}}
    meaning: >-
      The namespace does not allow the settings listed in the error, such as the privileges that `ziti-edge-tunnel`
      needs. If the error is `forbidden`, no pod is created.
    causes:
      - cause: The namespace enforces the `baseline` or `restricted` level.
        check: run `kubectl get namespace <namespace> --show-labels`.
    steps:
      - check: Check whether the rejected pod is a `ziti-edge-tunnel` that must intercept traffic on its node.
      - case: you only host services
        repair: >-
          Use the `ziti-host` chart, which needs no network privileges. At the `restricted` level, supply an enrolled
          identity with `secret.existingSecretName` to omit its root init container.
      - case: the pod is a controller or router
        repair: Set the listed fields in the chart's `securityContext` or `podSecurityContext`.
      - case: the tunneler must intercept traffic
        repair: Put it in a dedicated namespace and label that `privileged`.
        command: kubectl label namespace {.namespace} pod-security.kubernetes.io/enforce=privileged --overwrite
        warning: any pod in this namespace can then take over its node, so run nothing else there.
        risky: true
      - confirm: Upgrade the release, and confirm that its pod is created.
        command: kubectl -n {.namespace} get pods
        expect: STATUS `Running`, with every container counted in READY.

  - id: node-port-taken
    title: Kubernetes NodePort is already allocated
    category: deployment
    severity: warning
    program: deployment
    operation: listen on a port
    texts:
      - provided port is already allocated # kubernetes 1.31 portallocator/allocator.go:43
    capture:
      port: {field: msg, regex: 'Invalid value: (\d+): provided port'}
    meaning: Another Service uses the port, so the Helm command failed.
    causes:
      - cause: The port belongs to another release, or one that was not fully removed.
        check: run `kubectl get svc -A`.
    steps:
      - check: Find the Service that uses the port.
        command: kubectl get svc -A | grep -w {port}
      - repair: Choose a different port in the new release's values.
        warning: do not change the Service that clients and routers already use; they would lose connectivity.
      - confirm: Rerun the Helm command as `upgrade --install`, and confirm that it reports `deployed`.

  - id: node-out-of-resources
    title: Pod was evicted because its node is low on resources
    category: deployment
    severity: error
    program: deployment
    texts:
      - 'The node was low on resource: %s' # kubernetes 1.31 eviction/helpers.go:46
    meaning: The node ran short of disk space or memory. Kubernetes recreates the pod, possibly on another node.
    causes:
      - cause: The shortage was of ephemeral storage, which holds logs, images and the files that containers write.
        check: run `kubectl describe node <node>`.
        if: {text: [ephemeral-storage]}
      - cause: The node's pods use more memory than it has.
        check: run `kubectl top node`.
        if: {text: [memory]}
    steps:
      - check: Check that a replacement pod is running.
        command: kubectl -n {.namespace} get pods -o wide
        expect: '`Running`, with every container ready.'
      - prevent: Free resources on the node, or reserve them with `resources.requests`.
      - confirm: Confirm that no more pods are evicted.
        command: kubectl -n {.namespace} get events --field-selector reason=Evicted
        expect: no event since your change.

  - id: pod-restarted-by-health-check
    title: Container failed its liveness probe
    category: deployment
    severity: error
    program: deployment
    texts:
      - Container ziti-%s failed liveness probe, will be restarted # kubernetes 1.31 kuberuntime_manager.go:992
      - 'Liveness probe failed: %sno processes found matching filter' # ziti/cmd/agentcli/agent.go
      - 'Liveness probe failed: %s' # kubernetes 1.31 prober/prober.go
    meaning: >-
      The probe (`ziti agent stats` for a router, `ziti-edge-tunnel tunnel_status` for a tunneler) failed. After
      repeated failures, Kubernetes restarts the container, which drops all of its connections.
    causes:
      - cause: The node or container was starved of CPU.
        check: run `kubectl top pod` and `kubectl top node`.
      - cause: The process hung.
        check: read its log before the restart.
      - cause: The probe found no running `ziti` process with an IPC agent in the container.
        check: run `kubectl -n <namespace> logs <pod> --previous`.
        if: {text: [no processes found]}
      - cause: The probe's command did not finish within `timeoutSeconds`.
        if: {text: [command…timed out]}
    steps:
      - investigate: If the container was restarted, read its previous log.
        command: kubectl -n {.namespace} logs {.pod} --previous --tail 50
        expect: no error if the process was only slow. Pass any error to zlog for its repair.
      - prevent: >-
          If the process was only slow, raise the probe's timeout or, in the same way, `resources.limits.cpu`. The
          default is 5 seconds for a router and 10 for a tunneler. Router charts before 1.4.0 ignore it.
        command: |-
          helm -n {.namespace} upgrade {.release|the Helm release} openziti/{.chart} \
            --version {.chart-version|the chart version} --reuse-values --set livenessProbe.timeoutSeconds={.seconds|a longer timeout in seconds}
        warning: replacing the pod drops its connections.
      - confirm: Confirm that the pod's restart count has stopped rising.
        command: kubectl -n {.namespace} get pods
        expect: the same number under RESTARTS a few minutes apart.

  - id: pod-process-not-running
    title: 'Pod is not ready: its OpenZiti process is not running'
    category: deployment
    severity: warning
    program: deployment
    texts:
      - 'Readiness probe failed: %sno processes found matching filter' # ziti/cmd/agentcli/agent.go
      - 'Startup probe failed: %sno processes found matching filter' # ziti/cmd/agentcli/agent.go
    meaning: The probe runs `ziti agent` in the container, where the process had exited or had not started yet.
    steps:
      - check: Check whether the pod has become ready.
        command: kubectl -n {.namespace} get pod {.pod}
        expect: '`Running`, with every container ready.'
      - check: If it has not, read the log of the container's last run. Omit `--previous` if it has never restarted.
        command: kubectl -n {.namespace} logs {.pod} --all-containers --ignore-errors --previous --tail 50
        expect: an error just before the exit. Pass those lines to zlog for its repair.
      - confirm: Confirm that the pod is running and ready.
        command: kubectl -n {.namespace} get pods
        expect: STATUS `Running`, with every container counted in READY.
    samples:
      match: ['{"level":"warning","msg":"Readiness probe failed: Error: no processes found matching filter"}']

  - id: pod-volume-not-mounted
    title: Pod cannot mount a volume
    category: deployment
    severity: warning
    symptom: true
    program: deployment
    texts:
      - 'MountVolume.SetUp failed for volume "%s" : %s "%s" not found' # kubernetes 1.31
      - 'Unable to attach or mount volumes: %s' # kubernetes 1.31
    meaning: Kubernetes starts a pod's containers only once all of its volumes are mounted.
    steps:
      - check: Check that the Secret, ConfigMap or claim that the event names exists in the pod's namespace.
        command: kubectl -n {.namespace} get secret,configmap,pvc
      - repair: Create the missing object, or correct its name in the Helm values. Kubernetes retries the mount.
      - confirm: Confirm that the pod is running and ready.
        command: kubectl -n {.namespace} get pods
        expect: STATUS `Running`, with every container counted in READY.
    samples:
      match: ['{"level":"warning","msg":"MountVolume.SetUp failed for volume \"identity\" : secret \"router-identity\" not found"}']

  - id: pod-sandbox-not-created
    title: Kubernetes cannot create the pod's sandbox
    category: deployment
    severity: error
    program: deployment
    texts:
      - 'Failed to create pod sandbox: %s' # kubernetes 1.31
    meaning: The node's container runtime or network plugin failed before any of the pod's containers could start.
    steps:
      - check: Find the node that the pod is scheduled on.
        command: kubectl -n {.namespace} get pod {.pod} -o wide
      - check: Check that the network plugin's pod is running on that node.
        command: kubectl get pods --all-namespaces -o wide --field-selector spec.nodeName={.node}
        expect: a ready pod of the plugin, such as calico-node, cilium or kube-flannel. Otherwise, its log shows why.
      - repair: >-
          If pods start on other nodes, cordon this node with `kubectl cordon <node>`, and restart the pod's deployment.
        warning: >-
          the node accepts no new pods until you run `kubectl uncordon <node>`. A pod whose volume is local to that node
          cannot move.
      - confirm: Confirm that the pod is running and ready.
        command: kubectl -n {.namespace} get pods
        expect: STATUS `Running`, with every container counted in READY.
    samples:
      match: ['{"level":"warning","msg":"Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox"}']

  - id: controller-pod-not-ready-cluster
    title: 'Controller pod is not ready: cluster initialization is incomplete'
    category: deployment
    severity: error
    program: deployment
    operation: initialize a controller
    texts:
      - 'not ready: cluster marker missing: %s' # helm-charts ziti-controller/templates/configmap.yaml:141
      - 'ERROR: ziti admin login failed after timeout' # helm-charts ziti-controller/templates/configmap.yaml:65
    harmless-note: This is expected for a few minutes on first startup.
    retried: {limit: 10m}
    meaning: >-
      The `cluster-init` container has not finished creating the admin user and verifying its password. It runs once
      per pod start and does not retry.
    causes:
      - cause: Initialization is still running.
        check: read the `cluster-init` container's log.
        if: {not-text: [login failed after timeout]}
      - cause: The admin secret was regenerated, as Argo CD can do, and no longer matches the controller's password.
        check: the log shows `ziti admin login failed after timeout`.
      - cause: The controller's in-cluster hostname does not resolve.
        check: the admin login times out even with the correct password.
    steps:
      - investigate: Read the `cluster-init` container's log.
        command: kubectl -n {.namespace} logs deploy/{deployment|the deployment of the controller} -c cluster-init
        expect: "`ziti admin login failed` if the secret's password was not accepted. If it is still working, wait."
      - repair: >-
          If the password is wrong, restore `admin-password` in the secret, base64-encoded (`printf %s <password> |
          base64`).
        command: kubectl -n {.namespace} edit secret {deployment|the deployment of the controller}-admin-secret
      - repair: If initialization failed, restart the pod to rerun the remaining steps.
        command: kubectl -n {.namespace} rollout restart deployment {deployment|the deployment of the controller}
        warning: clients cannot authenticate with this controller while it restarts.
        impact: stop
      - confirm: Confirm that the pod is running and ready.
        command: kubectl -n {.namespace} get pods
        expect: STATUS `Running`, with every container counted in READY.

  - id: controller-pod-not-ready-answers
    title: Controller pod is failing its readiness probe
    category: deployment
    severity: error
    program: deployment
    operation: start a controller
    texts:
      - 'not ready: CLI agent not responsive at %s' # helm-charts ziti-controller/templates/configmap.yaml:150
      - 'not ready: client API TLS handshake failed on %s' # helm-charts ziti-controller/templates/configmap.yaml:166
      - 'not ready: ctrl plane TLS handshake failed on %s' # helm-charts ziti-controller/templates/configmap.yaml:175
      - 'not ready: mgmt API TLS handshake failed on %s' # helm-charts ziti-controller/templates/configmap.yaml:185
    harmless-note: This is expected for the first minute after startup.
    retried: {}
    meaning: The probe fails while the controller is starting, and after it has failed to start.
    causes:
      - cause: Its IPC agent is not listening.
        if: {text: [connection refused]}
      - cause: The controller is migrating its database or waiting for other members.
        check: read its log.
      - cause: The controller is in a crash loop.
        check: '`kubectl -n <namespace> get pods` shows many restarts.'
    steps:
      - investigate: Read the end of the controller's log.
        command: kubectl -n {.namespace} logs deploy/{deployment|the deployment of the controller} -c ziti-controller --tail 50
        expect: a startup or a migration in progress, which needs only time. Pass any error to zlog for its repair.
      - confirm: Confirm that the pod is running and ready.
        command: kubectl -n {.namespace} get pods
        expect: STATUS `Running`, with every container counted in READY.

  - id: controller-pod-makes-new-database
    title: Controller pod is initializing a new, empty database
    category: deployment
    severity: info
    program: deployment
    operation: initialize a controller
    texts:
      - {text: 'INFO: initializing Ziti Controller', level: info} # helm-charts ziti-controller/templates/configmap.yaml:19
      - {text: 'INFO: initializing Ziti Cluster', level: info} # helm-charts ziti-controller/templates/configmap.yaml:36
    harmless-note: This is expected on a first installation.
    meaning: >-
      The pod found no database in its volume, or in `cluster-init` mode no marker file. Unless an earlier attempt
      created the database, it now has only an admin user.
    causes:
      - cause: This is a new installation.
      - cause: The PVC was deleted, for example by `helm uninstall`, or the release's name or namespace changed.
        check: run `kubectl get pv; kubectl get pvc -A`.
      - cause: >-
          A standalone controller was switched to `cluster.mode: cluster-init`, which ignores the existing `ctrl.db`.
        check: run `kubectl -n <namespace> exec deploy/<deployment> -c ziti-controller -- ls -l /persistent`.
      - cause: '`persistence.enabled` is false, so data is lost with each pod.'
        check: run `helm -n <namespace> get values <release> -a | grep -A3 persistence`.
    steps:
      - repair: If a network existed before, stop the controller to prevent writes to the empty database.
        command: kubectl -n {.namespace} scale deployment {deployment|the deployment of the controller} --replicas=0
        impact: stop
      - case: switching to `cluster-init` caused this
        check: Find the last revision before the switch.
        command: helm -n {.namespace} history {.release|the Helm release}
      - case: switching to `cluster-init` caused this
        repair: Roll back to that revision to use the old database.
        command: helm -n {.namespace} rollback {.release|the Helm release} {.revision}
        warning: >-
          anything created in the new database is not carried over. To migrate later, move /persistent/raft aside and
          use `cluster.mode: cluster-migrate`, or the old data will not be imported.
      - case: the mode did not change
        repair: Give the old volume a new claim, and switch the release to it. A Released volume still has its data.
        command: zlog rules show recipe-rebind-volume
        warning: do not delete any PV or PVC; it may hold the only copy of the data.
      - case: the mode did not change
        repair: Start the controller.
        command: kubectl -n {.namespace} scale deployment {deployment|the deployment of the controller} --replicas=1

  - id: controller-pod-already-set-up
    title: Controller pod is already initialized
    category: deployment
    severity: info
    program: deployment
    operation: initialize a controller
    texts:
      - 'INFO: noop because BoltDB exists in %s' # helm-charts ziti-controller/templates/configmap.yaml:16
      - 'INFO: cluster already initialized - marker file %s' # helm-charts ziti-controller/templates/configmap.yaml:33
      - 'INFO: already joined cluster - marker file %s' # helm-charts ziti-controller/templates/configmap.yaml:97
    meaning: The init step found existing data and left it unchanged. This is expected on every startup after the first.

  - id: controller-pod-setup-progress
    title: Controller pod is initializing or joining the cluster
    category: deployment
    severity: info
    program: deployment
    texts:
      - 'INFO: CLI agent is responsive' # helm-charts ziti-controller/templates/configmap.yaml:44
      - 'INFO: Ziti cluster initialized' # helm-charts ziti-controller/templates/configmap.yaml:71
      - 'INFO: Ziti cluster join completed' # helm-charts ziti-controller/templates/configmap.yaml:119
      - 'INFO: join attempt %s: ziti agent cluster add %s' # helm-charts ziti-controller/templates/configmap.yaml, from 3.3.0
    meaning: The `cluster-init` or `cluster-join` container reports its progress. This is expected on the first startup.
    samples:
      match: ['{"level":"error","msg":"INFO: Ziti cluster join completed"}']

  - id: controller-pod-join-failed
    title: Controller pod failed to join the cluster
    category: deployment
    severity: error
    symptom: true
    program: deployment
    texts:
      - 'ERROR: failed to join cluster at %s after %s attempts' # helm-charts ziti-controller/templates/configmap.yaml, from 3.3.0
      - 'WARN: join attempt %s failed; retrying in %s' # helm-charts ziti-controller/templates/configmap.yaml, from 3.3.0
      - 'ERROR: controller agent at %s did not respond within %s' # helm-charts ziti-controller/templates/configmap.yaml, from 3.3.0
    harmless:
      - {then: [controller-pod-setup-progress], when: {text: 'WARN: join attempt'}, within: 5m}
    meaning: >-
      The `cluster-join` container could not add this controller. It exits after its last attempt, and Kubernetes
      restarts it. The pod is not ready until it has joined.
    resolved-meaning: The `cluster-join` container could not add this controller, so the pod was not ready.
    steps:
      - investigate: Analyze the logs of all containers in the pod, which have the reason.
        command: kubectl -n {.namespace} logs {.pod} --all-containers | zlog
        run-on: a host with kubectl access
      - repair: >-
          Correct that error. `cluster.endpoint` must be a reachable member, which must trust this controller's
          certificate. The container retries automatically.
      - confirm: Confirm that the pod is ready.
        command: kubectl -n {.namespace} get pod {.pod}
        expect: all containers ready.
        run-on: a host with kubectl access
    samples:
      match: ['{"level":"error","msg":"ERROR: failed to join cluster at ctrl1.test:6262 after 10 attempts"}']

  - id: cluster-migration-failed
    title: Kubernetes Job failed, possibly the standalone-to-cluster migration
    category: deployment
    severity: critical
    program: deployment
    operation: initialize a controller
    texts:
      - Job has reached the specified backoff limit # kubernetes 1.31 job_controller.go:860
      - Job was active longer than specified deadline # kubernetes 1.31 job_controller.go:862
    meaning: >-
      A Kubernetes Job hit its retry limit or deadline. If it is `ziti-controller-migrate`, the controller is down for
      as long as `cluster.mode` is `cluster-migrate`. The original `ctrl.db` is still in the volume.
    causes:
      - cause: The controller in the job exited with an error.
        check: read the job's log.
    steps:
      - investigate: Read the migration job's log. If a different job failed, read its log instead and stop here.
        command: kubectl -n {.namespace} logs job/{deployment|the deployment of the controller}-migrate -c migrate-runner --tail 50
        expect: an error just before the exit. Pass those lines to zlog for its repair.
      - check: >-
          Find the last standalone revision and its chart version, and check in the earlier values whether the release
          has ever run as `cluster-init`.
        command: helm -n {.namespace} history {.release|the Helm release}
        expect: one row per revision. `helm get values --revision <number>` shows its values.
      - case: you need to restore service now
        repair: Roll back to that revision.
        command: helm -n {.namespace} rollback {.release|the Helm release} {.revision}
        warning: >-
          roll back only to the same chart version, because an older controller may not open the database. Do not roll
          back after running as `cluster-init`; later changes would be lost.
      - case: the release has never run as `cluster-init`
        repair: Move the failed attempt's data directory aside, or the old data will not be imported.
        command: kubectl -n {.namespace} exec deploy/{deployment|the deployment of the controller}-migrate-inspector -c wait-for-migration -- mv /persistent/raft /persistent/raft.failed
        warning: do not do this if the controller has ever run as `cluster-init`; the directory then holds live data.
        risky: true
      - case: the release has never run as `cluster-init`
        repair: Delete the failed job and rerun the upgrade with `cluster-migrate`.
        command: kubectl -n {.namespace} delete job {deployment|the deployment of the controller}-migrate
        warning: delete only the job, not the PVC, which holds the database.
        risky: true

  - id: tunneler-pod-without-dbus
    title: Tunneler pod cannot mount the node's D-Bus socket
    category: deployment
    severity: critical
    program: deployment
    operation: start a tunneler
    texts:
      - 'hostPath type check failed: %s is not a socket file' # kubernetes 1.31 volume/hostpath/host_path.go:484
    meaning: >-
      The `ziti-edge-tunnel` chart uses the socket to configure DNS on the node. It is not at the expected path, so
      the pod cannot start.
    causes:
      - cause: The node does not run D-Bus.
      - cause: The node keeps the socket at a different path.
        check: run `ls -la /run/dbus/ /var/run/dbus/` on the node.
    steps:
      - case: the node has the socket at a different path, such as /run/dbus/system_bus_socket
        repair: Set that path.
        command: helm -n {.namespace} upgrade {.release|the Helm release} openziti/ziti-edge-tunnel --version {.chart-version|the chart version} --reuse-values --set systemDBus.systemDBusSocketMnt=/run/dbus/system_bus_socket
      - case: the node has no D-Bus
        repair: Set `systemDBus.enabled=false` and make the tunneler the node's first nameserver.
      - confirm: Confirm that the pod is running and ready.
        command: kubectl -n {.namespace} get pods
        expect: STATUS `Running`, with every container counted in READY.

  - id: miniziti-name-not-found
    title: miniziti hostnames do not resolve
    category: deployment
    severity: warning
    program: deployment
    operation: run a quickstart
    texts:
      - does not resolve to '%s'. Did you add the record in /etc/hosts? # quickstart/kubernetes/miniziti.bash
      - OS requires a running minikube tunnel for ingresses # quickstart/kubernetes/miniziti.bash
      - traefik service external IP is still pending after %ss # quickstart/kubernetes/miniziti.bash
    meaning: This host cannot yet reach the network running in minikube by name.
    causes:
      - cause: The hosts file entry is missing.
        check: look for the name in /etc/hosts.
      - id: no-tunnel
        cause: '`minikube tunnel` is not running.'
        headline: miniziti needs a running minikube tunnel
        if: {text: [requires a running minikube tunnel]}
      - id: no-address
        cause: MetalLB has not assigned Traefik an address.
        check: read the address pools that the script prints next.
        if: {text: [still pending]}
        headline: miniziti's Traefik service has no external IP
    steps:
      - repair: Fix any MetalLB pod that is not running and any missing address pool, then rerun the script.
        command: kubectl -n metallb-system get pods
        for: no-address
      - repair: Start `minikube tunnel` in another terminal and leave it running. Then rerun the script.
        command: minikube --profile miniziti tunnel
        run-on: the affected host
        for: no-tunnel
      - repair: If the error names a hostname and an IP address, add them to the hosts file. Then rerun the script.
        run-on: the affected host
        for: not no-tunnel or no-address
