version: 1

signatures:
  - id: volume-settings-cannot-change
    title: The volume's settings cannot be changed afterwards
    category: deployment
    severity: warning
    program: deployment
    texts:
      - spec is immutable after creation except resources.requests # kubernetes 1.31
      - only dynamically provisioned pvc can be resized # kubernetes 1.31
    meaning: >-
      The upgrade wants to change size, class or kind of an existing volume, and Kubernetes does not allow it. Helm
      stopped; what runs still runs.
    causes:
      - cause: '`persistence` in the values differs from before, or the file of values was left out'
        check: helm -n NAMESPACE get values RELEASE
    steps:
      - do: See the settings of the volume.
        command: kubectl -n {.namespace} get pvc -o wide
        machine: where kubectl reaches the cluster
      - do: Set `persistence` in the values back to those, and run the upgrade again.
        command: helm -n {.namespace} upgrade {.release|the Helm release} openziti/ziti-controller --version {.chart-version|the version of the chart} -f values.yaml
        machine: where kubectl reaches the cluster
        danger: 'Do not delete the volume claim to continue: the database and all identities would be gone.'

  - id: pod-crashes-again-and-again
    title: The pod ends again and again
    category: deployment
    severity: critical
    vague: true
    program: deployment
    texts:
      - Back-off restarting failed container # kubernetes 1.31
      - Back-off restarting failed container %s in pod %s # kubernetes 1.31
      - CrashLoopBackOff # kubernetes 1.31
    meaning: >-
      A program in the pod ends soon after each start. Kubernetes starts it again after longer and longer pauses, up to five
      minutes. The reason is in the last lines of the program.
    causes:
      - cause: an error at each start
        check: the lines before the end
      - cause: not enough memory
        check: '`OOMKilled` in the description of the pod'
    steps:
      - do: Read what the program wrote before it ended the last time.
        command: kubectl -n {.namespace} logs {.pod} --all-containers --previous --tail 50
        machine: where kubectl reaches the cluster
      - do: If there is nothing, see how it ended.
        command: kubectl -n {.namespace} describe pod {.pod}
        machine: where kubectl reaches the cluster
      - do: When the cause is fixed, restart it. Do not wait for the pause to end.
        command: kubectl -n {.namespace} rollout restart deployment {.name}
        machine: where kubectl reaches the cluster
        danger: Do not delete the volume claim of the pod.

  - id: pod-image-cannot-be-loaded
    title: The image for the pod cannot be loaded
    category: deployment
    severity: critical
    program: deployment
    texts:
      - Back-off pulling image "%s # kubernetes 1.31 image_manager.go:148
      - Failed to pull image "%s # kubernetes 1.31 image_manager.go:159
      - ImagePullBackOff # kubernetes 1.31
    meaning: The node cannot load the image, so the pod does not start. The same event says why.
    causes:
      - cause: '`not found`: the release in `image.tag` does not exist'
        check: 'kubectl -n NAMESPACE get pod POD -o yaml | grep image:'
      - cause: '`429` or `toomanyrequests`: the image source limits downloads'
      - cause: '`no such host` or a timeout: the node cannot reach the image source'
      - cause: 'ziti-edge-tunnel itself carries the connection to that source: while it is replaced, nothing can be loaded'
        check: the image source is an OpenZiti service
    steps:
      - do: Read the reason.
        command: kubectl -n {.namespace} describe pod {.pod} | tail -20
        machine: where kubectl reaches the cluster
      - do: With a wrong `image.tag` correct or remove it, and upgrade.
        command: helm -n {.namespace} upgrade {.release|the Helm release} openziti/{.chart} --version {.chart-version|the version of the chart} -f values.yaml
        machine: where kubectl reaches the cluster
        danger: For a controller do not use an older release than the one that ran before.
      - do: >-
          If the network to the image source goes through the tunneler, load the new image onto the node by hand, or go
          back to the old one.
        command: helm -n {.namespace} rollback {.release|the Helm release}
        machine: where kubectl reaches the cluster
        danger: For the tunneler only, not for a controller.

  - id: pod-killed-for-memory
    title: The pod was killed for using too much memory
    category: deployment
    severity: critical
    program: deployment
    texts:
      - 'Reason: %sOOMKilled' # kubernetes 1.31
      - 'Reason:       OOMKilled' # as kubectl describe prints it
      - 'reason: OOMKilled' # kubernetes 1.31
      - '"OOMKilled": true' # docker inspect
    meaning: >-
      The program used more memory than its container may, and was killed. All connections through it are gone; it is started
      again.
    causes:
      - cause: '`resources.limits.memory` is too low: the 128Mi in the example of the charts is only an example'
        check: kubectl -n NAMESPACE get pod POD -o yaml | grep -A6 resources
      - cause: the program needs more and more over days
        check: kubectl top pod
    steps:
      - do: See the limit and how much memory it uses.
        command: kubectl -n {.namespace} describe pod {.pod} | grep -A4 -i limits; kubectl -n {.namespace} top pod {.pod}
        machine: where kubectl reaches the cluster
      - do: Raise `resources.limits.memory` in the values, or take the limit out, and upgrade.
        command: helm -n {.namespace} upgrade {.release|the Helm release} openziti/{.chart} --version {.chart-version|the version of the chart} -f values.yaml
        machine: where kubectl reaches the cluster
        danger: 'The pod is replaced: connections through it end once more.'

  - id: pod-waits-for-volume
    title: The pod waits for its volume
    category: deployment
    severity: critical
    program: deployment
    attempt: set up a new controller
    texts:
      - pod has unbound immediate PersistentVolumeClaims # kubernetes 1.31
      - no persistent volumes available for this claim and no storage class is set # kubernetes 1.31
    harmless:
      - {lasts: 2m}
    meaning: The cluster has made no disk for the pod, so it does not start.
    causes:
      - cause: the cluster has no default storage class
        check: kubectl get storageclass shows none with (default)
      - cause: 'the storage class cannot make such disks: the tunneler''s chart asks for `ReadWriteMany`'
        check: kubectl -n NAMESPACE describe pvc
      - cause: no space left at the provider
        check: the same
    steps:
      - do: See why the volume is not created.
        command: kubectl get storageclass; kubectl -n {.namespace} get pvc; kubectl -n {.namespace} describe pvc
        machine: where kubectl reaches the cluster
      - do: >-
          On a new installation name a class in the values (`persistence.storageClass`, for the tunneler `pvc.storageClass`),
          delete the empty claim, and upgrade.
        command: kubectl -n {.namespace} delete pvc {.name}
        machine: where kubectl reaches the cluster
        danger: 'Only if its state is Pending and it never was Bound: otherwise it contains the database or the identity.'
      - do: >-
          For a tunneler on several nodes without such storage take a secret with an enrolled identity instead
          (`secret.existingSecretName`).
        machine: where kubectl reaches the cluster

  - id: volume-waits-for-pod
    title: The volume is made as soon as the pod needs it
    category: deployment
    severity: info
    program: deployment
    texts:
      - waiting for first consumer to be created before binding # kubernetes 1.31 pv_controller.go:307
    meaning: >-
      The disk is made only when a pod that uses it is placed on a node. This is normal. If it stays so, look at the pod: it
      cannot be placed.

  - id: volume-still-held-by-old-pod
    title: The volume is still held by the old pod
    category: deployment
    severity: error
    program: deployment
    texts:
      - Multi-Attach error for volume "%s # kubernetes 1.31
    normal: For some minutes after a change of node.
    harmless:
      - {lasts: 10m}
    meaning: >-
      The new pod needs a disk that only one node may use at a time, and another node still uses it. The new pod waits.
    causes:
      - cause: the old pod is still ending
        check: kubectl -n NAMESPACE get pods -o wide
      - cause: its node is down, so nobody releases the disk
        check: kubectl get nodes
      - cause: an old chart of the router starts the new pod before the old one ends
        check: kubectl -n NAMESPACE get deploy NAME -o yaml | grep -A3 strategy
    steps:
      - do: See where the old pod is.
        command: kubectl -n {.namespace} get pods -o wide; kubectl get nodes
        machine: where kubectl reaches the cluster
      - do: If it still runs next to the new one, end it.
        command: kubectl -n {.namespace} delete pod {.old-pod}
        machine: where kubectl reaches the cluster
        danger: Connections through it end.
      - do: If its node is down, make sure that the machine is really off. Only then release the pod by force.
        command: kubectl -n {.namespace} delete pod {.old-pod} --force --grace-period=0
        machine: where kubectl reaches the cluster
        danger: If the node still runs and is only cut off, two controllers could write to the same database, and damage it.
    beside: 'Known defect: openziti/helm-charts#357'

  - id: pod-finds-no-node
    title: No node can take the pod
    category: deployment
    severity: critical
    program: deployment
    texts:
      - '0/%s nodes are available: %s' # kubernetes 1.31 scheduler/framework/types.go:384
      - node(s) had volume node affinity conflict # kubernetes 1.31
      - node(s) didn't have free ports for the requested pod ports # kubernetes 1.31
    harmless:
      - {lasts: 5m}
    meaning: The pod waits, because no machine of the cluster fits. The text counts the reasons.
    causes:
      - cause: '`Insufficient memory` or `cpu`: the nodes are full'
        check: kubectl describe nodes | grep -A6 Allocated
      - cause: '`volume node affinity conflict`: the disk is in another zone or on a node that is gone'
        check: kubectl get pv -o wide; kubectl get nodes
      - cause: '`free ports`: with `hostNetwork` two pods want the same port'
        check: kubectl get pods -A -o wide
      - cause: '`untolerated taint`: the node is closed for ordinary pods'
        check: kubectl describe node NODE | grep Taint
    steps:
      - do: Read the reasons.
        command: kubectl -n {.namespace} describe pod {.pod} | tail -10
        machine: where kubectl reaches the cluster
      - do: >-
          Free some space, start the missing node again, or change `resources`, `nodeSelector` or `tolerations` in the
          values.
        machine: where kubectl reaches the cluster
        danger: >-
          If the disk is bound to a node that is gone, do not delete its claim: start the node again, or restore the data
          first.

  - id: secret-lacks-a-key
    title: A secret does not have the expected entry
    category: deployment
    severity: critical
    program: deployment
    texts:
      - couldn't find key %s in Secret %s # kubernetes 1.31
    meaning: >-
      The pod needs an entry of a secret. The secret exists, but has no entry with that name. The container is not
      started.
    causes:
      - cause: 'your own secret for the administrator: the entries must be called `admin-user` and `admin-password`'
        check: kubectl -n NAMESPACE describe secret NAME
      - cause: 'your own secret for the router''s token: the entry must be called `enrollmentJwt`'
        check: the same
    steps:
      - do: See which entries it has.
        command: kubectl -n {.namespace} describe secret {.name}
        machine: where kubectl reaches the cluster
      - do: Create it again with the right names. The pod goes on by itself.
        command: kubectl -n {.namespace} create secret generic {.name} --from-literal=admin-user=admin --from-literal=admin-password={.password} --dry-run=client -o yaml | kubectl apply -f -
        machine: where kubectl reaches the cluster; here the one of the administrator
        danger: >-
          Use the password that the controller has: changing the secret does not change it there. The command stays in the
          history of your shell.

  - id: pod-forbidden-by-policy
    title: The rules of the namespace forbid the pod
    category: deployment
    severity: error
    program: deployment
    texts:
      - violates PodSecurity "%s # pod-security-admission 0.31
      - would violate PodSecurity "%s # pod-security-admission 0.31
    normal: With `would violate` it is a warning only, and the pod starts.
    harmless:
      - {when: {text: would violate PodSecurity}}
    meaning: >-
      The namespace allows only pods with few rights. The tunneler ziti-edge-tunnel needs many: it changes the network of the
      node. With `forbidden` there is no pod at all.
    causes:
      - cause: the namespace has the level `baseline` or `restricted`
        check: kubectl get namespace NAMESPACE --show-labels
    steps:
      - do: Give the tunneler its own namespace, and allow it there.
        command: kubectl label namespace {.namespace} pod-security.kubernetes.io/enforce=privileged --overwrite
        machine: where kubectl reaches the cluster
        danger: 'Every pod in this namespace can then take control of its node: put nothing else there.'
      - do: 'To host services only, use the chart ziti-host: it needs no such rights on the network.'
        machine: where kubectl reaches the cluster

  - id: node-port-taken
    title: The chosen port is taken in this cluster
    category: deployment
    severity: warning
    program: deployment
    attempt: open a port
    texts:
      - provided port is already allocated # kubernetes 1.31 portallocator/allocator.go:43
    meaning: Another service of the cluster already has this node port. Helm stopped.
    causes:
      - cause: another release, or an earlier one that was removed incompletely
        check: kubectl get svc -A | grep PORT
    steps:
      - do: See which service uses it.
        command: kubectl get svc -A | grep {.port}
        machine: where kubectl reaches the cluster
      - do: Choose another one for the new service in the values.
        machine: where kubectl reaches the cluster
        danger: Do not change the service that clients and routers already use.

  - id: node-out-of-resources
    title: The node was short of something and ended the pod
    category: deployment
    severity: error
    program: deployment
    texts:
      - 'The node was low on resource: %s' # kubernetes 1.31 eviction/helpers.go:46
    meaning: >-
      The machine ran out of disk space or memory, and Kubernetes ended this pod to save it. It is started again, perhaps
      on another machine.
    causes:
      - cause: '`ephemeral-storage`: logs or images fill the disk of the node'
        check: kubectl describe node NODE
      - cause: '`memory`: the pods of the node use more than it has'
        check: kubectl top node
    steps:
      - do: Make sure that a new pod runs.
        command: kubectl -n {.namespace} get pods -o wide
        machine: where kubectl reaches the cluster
      - do: Free some space on the node, or give the pod a reserve with `resources.requests`.
        machine: where kubectl reaches the cluster

  - id: pod-restarted-by-health-check
    title: Kubernetes restarted the pod because it did not answer
    category: deployment
    severity: error
    program: deployment
    attempt: run a router
    texts:
      - Container ziti-%s failed liveness probe, will be restarted # kubernetes 1.31 kuberuntime_manager.go:992
      - 'Liveness probe failed: %sno processes found matching filter' # ziti/cmd/agentcli/agent.go
      - 'Liveness probe failed: %s' # kubernetes 1.31 prober/prober.go
    meaning: >-
      Kubernetes asks the program regularly whether it works (router: `ziti agent stats`, tunneler: `ziti-edge-tunnel
      tunnel_status`). It did not answer several times in a row, and was restarted. All connections through it ended.
    causes:
      - cause: the node or the container had too little processor time
        check: kubectl top pod; kubectl top node
      - cause: the program hangs
        check: its last lines before
      - cause: 'the router has not enrolled yet, or ended: `no processes found`'
        check: kubectl -n NAMESPACE logs POD --previous
    steps:
      - do: Read its last lines before the restart.
        command: kubectl -n {.namespace} logs {.pod} --previous --tail 50
        machine: where kubectl reaches the cluster
      - do: >-
          If it was only slow, raise `livenessProbe.timeoutSeconds` and `failureThreshold` in the values, or
          `resources.limits.cpu`.
        command: helm -n {.namespace} upgrade {.release|the Helm release} openziti/{.chart} --version {.chart-version|the version of the chart} -f values.yaml
        machine: where kubectl reaches the cluster
        danger: 'The pod is replaced: connections through it end once more.'

  - id: controller-pod-not-ready-cluster
    title: The controller runs, but its cluster is not set up
    category: deployment
    severity: error
    program: deployment
    attempt: set up a new controller
    texts:
      - 'not ready: cluster marker missing: %s' # helm-charts ziti-controller/templates/configmap.yaml:141
      - 'ERROR: ziti admin login failed after timeout' # helm-charts ziti-controller/templates/configmap.yaml:65
    normal: For some minutes at the first start.
    harmless:
      - {lasts: 10m}
    meaning: >-
      The controller of a new cluster runs, but the step that makes its administrator did not finish, so the pod gets no
      traffic. This step runs once at the start of the pod and is not repeated by itself.
    causes:
      - cause: 'it is still working: that can take some minutes'
        check: its lines, see below
      - cause: >-
          the password in the secret is not the one that the controller has: the secret was made again, as tools like Argo
          CD do that cannot read the old one
        check: '`ziti admin login failed after timeout`'
      - cause: the controller's name inside the cluster cannot be resolved
        check: the same
    steps:
      - do: Read the lines of that step.
        command: kubectl -n {.namespace} logs deploy/ziti-controller -c cluster-init
        machine: where kubectl reaches the cluster
      - do: 'If it has ended with an error, restart the pod: the step runs again and leaves out what is done.'
        command: kubectl -n {.namespace} rollout restart deployment ziti-controller
        machine: where kubectl reaches the cluster
        danger: Nobody can log in to this controller for a moment.
        takes: stop
      - do: If only the password is wrong, put the right one back into the secret, and restart the pod.
        command: kubectl -n {.namespace} edit secret ziti-controller-admin-secret
        machine: where kubectl reaches the cluster
        danger: 'The values there are written in base64: `printf %s PASSWORD | base64`.'

  - id: controller-pod-not-ready-answers
    title: The controller in the pod does not answer yet
    category: deployment
    severity: error
    program: deployment
    attempt: start a controller
    texts:
      - 'not ready: CLI agent not responsive at %s' # helm-charts ziti-controller/templates/configmap.yaml:150
      - 'not ready: client API TLS handshake failed on %s' # helm-charts ziti-controller/templates/configmap.yaml:166
      - 'not ready: ctrl plane TLS handshake failed on %s' # helm-charts ziti-controller/templates/configmap.yaml:175
      - 'not ready: mgmt API TLS handshake failed on %s' # helm-charts ziti-controller/templates/configmap.yaml:185
    normal: In the first minute after a start.
    harmless:
      - {lasts: 3m}
    meaning: >-
      Kubernetes sends no traffic to the controller, because it does not answer inside its own pod. It is starting, or could
      not start.
    causes:
      - cause: it upgrades the database, or waits for the other members
        check: its lines
      - cause: it ends again and again
        check: kubectl -n NAMESPACE get pods shows many restarts
    steps:
      - do: Read its last lines.
        command: kubectl -n {.namespace} logs deploy/ziti-controller -c ziti-controller --tail 50
        machine: where kubectl reaches the cluster

  - id: controller-pod-makes-new-database
    title: The controller makes a new, empty database
    category: deployment
    severity: info
    program: deployment
    attempt: set up a new controller
    texts:
      - {text: 'INFO: initializing Ziti Controller', level: info} # helm-charts ziti-controller/templates/configmap.yaml:19
      - {text: 'INFO: initializing Ziti Cluster', level: info} # helm-charts ziti-controller/templates/configmap.yaml:36
    normal: At the first installation.
    meaning: >-
      The volume had no database, so the pod makes a new one, with only an administrator. At the first installation this
      is right. If there was a network before, its data is not in this volume.
    causes:
      - cause: a first installation
      - cause: the volume claim was deleted, as `helm uninstall` does, or the release has another name or namespace now
        check: kubectl get pv; kubectl get pvc -A
      - cause: >-
          `cluster.mode` was set to `cluster-init` on a controller that ran alone: it does not look at the old database,
          ctrl.db, which is still there
        check: kubectl -n NAMESPACE exec deploy/ziti-controller -c ziti-controller -- ls -l /persistent
      - cause: '`persistence.enabled` is false: the data is lost with every pod'
        check: helm -n NAMESPACE get values RELEASE -a | grep -A3 persistence
    steps:
      - do: 'Only if there was a network before: stop the controller, so that nobody works with the empty one.'
        command: kubectl -n {.namespace} scale deployment ziti-controller --replicas=0
        machine: where kubectl reaches the cluster
        takes: stop
      - do: If the change to `cluster-init` caused it, see which revision was the last before it.
        command: helm -n {.namespace} history {.release|the Helm release}
        machine: where kubectl reaches the cluster
      - do: 'Go back to that revision: it uses the old database again.'
        command: helm -n {.namespace} rollback {.release|the Helm release} {.revision}
        machine: where kubectl reaches the cluster
        danger: >-
          What was made in the new, empty network is not in the old one. To change to a cluster use `cluster.mode:
          cluster-migrate`, and only after the directory /persistent/raft of the empty network was moved away: otherwise
          the old data is not copied.
      - do: Otherwise look for the old volume. One in the state Released still has its data.
        command: kubectl get pv; kubectl get pvc -A
        machine: where kubectl reaches the cluster
        danger: Delete no volume and no claim now.
      - do: >-
          Name the claim that has the data in `persistence.existingClaim`, and upgrade. A volume in the state Released first
          needs a new claim that names it in `volumeName`, and its own entry `claimRef` removed.
        command: helm -n {.namespace} upgrade {.release|the Helm release} openziti/ziti-controller --version {.chart-version|the version of the chart} -f values.yaml
        machine: where kubectl reaches the cluster

  - id: controller-pod-already-set-up
    title: The controller's data is there already
    category: deployment
    severity: info
    program: deployment
    attempt: set up a new controller
    texts:
      - 'INFO: noop because BoltDB exists in %s' # helm-charts ziti-controller/templates/configmap.yaml:16
      - 'INFO: cluster already initialized - marker file %s' # helm-charts ziti-controller/templates/configmap.yaml:33
      - 'INFO: already joined cluster - marker file %s' # helm-charts ziti-controller/templates/configmap.yaml:97
    meaning: >-
      The setup step found the data of an earlier start and left it as it is. This is normal at every start but the first.

  - id: cluster-migration-failed
    title: The change from a single controller to a cluster failed
    category: deployment
    severity: critical
    program: deployment
    attempt: set up a new controller
    texts:
      - Job has reached the specified backoff limit # kubernetes 1.31 job_controller.go:860
      - Job was active longer than specified deadline # kubernetes 1.31 job_controller.go:862
    meaning: >-
      Kubernetes gave up a one-time task in the cluster. If it is `ziti-controller-migrate`, the controller is stopped as
      long as `cluster.mode` is `cluster-migrate`: nobody can log in. The old database, ctrl.db, is still in the volume.
    causes:
      - cause: the controller in the task ended with an error
        check: its lines
    steps:
      - do: Read the lines of the task.
        command: kubectl -n {.namespace} logs job/ziti-controller-migrate --all-containers --tail 50
        machine: where kubectl reaches the cluster
      - do: >-
          To get the network running again, go back to the single controller: see which revision was the last before the
          change, and which chart version it has.
        command: helm -n {.namespace} history {.release|the Helm release}
        machine: where kubectl reaches the cluster
      - do: Go back to that revision.
        command: helm -n {.namespace} rollback {.release|the Helm release} {.revision}
        machine: where kubectl reaches the cluster
        danger: >-
          Only if that revision has the same chart version, because an older controller may not open the database any more,
          and only if the controller never ran as `cluster-init`: changes made since then are not in the old database.
      - do: >-
          To try again, first move away the data directory of the failed try, if there is one. Otherwise the old data is
          not copied.
        command: kubectl -n {.namespace} exec deploy/ziti-controller-migrate-inspector -c wait-for-migration -- mv /persistent/raft /persistent/raft.failed
        machine: where kubectl reaches the cluster
        danger: 'Only if the controller never ran as `cluster-init`: afterwards this directory is its live data.'
      - do: Delete the task, and run the upgrade with `cluster-migrate` once more.
        command: kubectl -n {.namespace} delete job ziti-controller-migrate
        machine: where kubectl reaches the cluster
        danger: This deletes the task and its lines only. Do not delete the volume claim.

  - id: tunneler-pod-without-dbus
    title: The tunneler's pod does not find the node's message bus
    category: deployment
    severity: critical
    program: deployment
    attempt: start a tunneler
    texts:
      - 'hostPath type check failed: %s is not a socket file' # kubernetes 1.31 volume/hostpath/host_path.go:484
    meaning: >-
      The chart of ziti-edge-tunnel mounts a socket of the node to set the node's DNS server. On this node the socket is
      somewhere else, or there is none. The pod does not start.
    causes:
      - cause: another path on this system
        check: ls -la /run/dbus/ /var/run/dbus/ on the node
    steps:
      - do: Name the right path, often /run/dbus/system_bus_socket.
        command: helm -n {.namespace} upgrade {.release|the Helm release} openziti/ziti-edge-tunnel --version {.chart-version|the version of the chart} --reuse-values --set systemDBus.systemDBusSocketMnt=/run/dbus/system_bus_socket
        machine: where kubectl reaches the cluster
      - do: If the node has none, set `systemDBus.enabled=false`.
        machine: where kubectl reaches the cluster
        danger: >-
          Then you must tell the node's resolver yourself to ask the tunneler first; otherwise names of services are not
          found.

  - id: miniziti-name-not-found
    title: The names of the trial cluster are not found
    category: deployment
    severity: warning
    program: deployment
    attempt: run a quickstart
    texts:
      - does not resolve to '%s'. Did you add the record in /etc/hosts? # quickstart/kubernetes/miniziti.bash
      - OS requires a running minikube tunnel for ingresses # quickstart/kubernetes/miniziti.bash
      - traefik service external IP is still pending after %ss # quickstart/kubernetes/miniziti.bash
    meaning: The network of miniziti runs in minikube, and this computer cannot resolve its names yet.
    causes:
      - cause: the entry in the hosts file is missing
        check: getent hosts NAME
      - cause: on macOS and Windows `minikube tunnel` does not run
    steps:
      - do: On macOS and Windows start the tunnel in another terminal, and leave it open.
        command: minikube --profile miniziti tunnel
        machine: on this computer
      - do: Run the script again. It says which line to add to the hosts file.
        machine: on this computer
