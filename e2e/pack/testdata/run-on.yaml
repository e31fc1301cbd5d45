# Every run-on of the built-in pack, by the role that the patterns in pack/shared/installations.yaml give it. Prefer a
# phrase that is here to a new one. Moving a step to a phrase with another role can change its command.
#
#   affected     The nodes of the finding. The step gets their names, and the command for their installation.
#   controller,  The same, if the finding's node is of that kind. Otherwise the command is for any node of that kind.
#   router,
#   tunneler
#   name-only    The words after the comma keep the phrase from selecting an installation. It still gets the name.
#   local        If the only log is from Windows, the step gets the command for Windows.
#   windows      The step is dropped for any other installation.
#   none         The words are only printed. The command alone decides which installation it is written for.
#
# A placeholder is listed as its fallback, or else as NODE. If its value is a node's name, the step is for that node.

affected:
  - the affected host

affected name-only:
  - the affected host, in the Compose file's directory

controller:
  - the controller
  - the controller that logged the message
  - the controller's host

controller name-only:
  - the controller's host, as root

router:
  - the router's host

tunneler local:
  - the client
  - the client (Linux package)
  - the client (Linux)
  - the client (with sudo on Linux)
  - the tunneler's host
  - the tunneler's host (Linux package)
  - the tunneler's host (with sudo on Linux)

tunneler local windows:
  - the client (PowerShell as administrator)
  - the client (PowerShell)

tunneler name-only local:
  - the client, as administrator
  - the client, with the tunneler running (use sudo on Linux)
  - the tunneler's host, as root

local:
  - the application's host
  - the device
  - the dialing host
  - the host
  - the host (ziti-edge-tunnel)
  - the host that runs the CLI
  - the host that runs the script
  - the host with the PKI directory
  - the host, in the Compose file's directory
  - the sharing host
  - the zrok host
  - the zrok host, as the user who runs zrok

none:
  - NODE
  - NODE and NODE
  - NODE and its peers
  - NODE and the host that issued the certificate
  - a computer that is connected to the device
  - a healthy member
  - a host that rejects it
  - a host with SSH access to the controllers
  - a host with a browser
  - a host with kubectl access
  - a host with new.jwt
  - a member of the cluster
  - a member that stays
  - a peer that the message names
  - a router that should dial it
  - a running controller
  - an external host
  - another member
  - any controller whose certificate was renewed while it ran
  - any controller's host
  - any host with the ziti CLI
  - any member
  - any other joining controller
  - both controllers' hosts
  - both hosts
  - both routers' hosts
  - each controller
  - each controller's host
  - each edge router that the client uses
  - each former leader's host
  - each host that is not synchronized
  - each host that you corrected
  - each missing member
  - each of the other controllers
  - each of the other members
  - each of their hosts
  - each of those routers
  - each router's host
  - each surviving member
  - each voter
  - every controller of both clusters
  - every member
  - every member, including those that may return
  - in `edge.enrollment.signingCert`
  - in that directory
  - in the `events` configuration
  - in the `web` configuration
  - in the bootstrapper's environment
  - in the browser
  - in the chart's values
  - in the configuration
  - in the console
  - in the identity provider's settings
  - in the service's command line
  - one of the routers
  - one of the two hosts
  - that cluster's leader
  - that controller
  - that router's host
  - the Mac
  - the OpenZiti controller's host
  - the Proxmox host
  - the account owner's host
  - the authenticator device and the controller's host
  - the backend's host
  - the bootstrapper's host
  - the broker's host
  - the client and the controller
  - the client and the hosting tunneler
  - the client's host
  - the clone's host
  - the connecting node
  - the console's host
  - the container host
  - the container host or in Kubernetes
  - the container host, in the Compose file's directory
  - the container host, in the directory that holds the file
  - the controller that has the backup
  - the controller that joined
  - the controller that logged `max attempts exceeded`
  - the controller that ran the command
  - the controller that was dialed
  - the controller that was to be joined
  - the controller that you keep
  - the controller to keep
  - the controller with the wrong key
  - the dialing router's host
  - the duplicate's host
  - the first controller
  - the follower's host
  - the former leader
  - the healthy member that holds the root key
  - the host itself
  - the host of the controller
  - the host of the hosting tunneler or router
  - the host of the zrok service
  - the host that has the file
  - the host that holds that CA's key
  - the host that holds the CA
  - the host that owns the key pair
  - the host with the copy
  - the host with the wrong clock
  - the host with the wrong key
  - the hosting tunneler
  - the hosting tunneler's host
  - the hosting tunneler's host (with sudo on Linux)
  - the hosting tunneler's host (ziti-edge-tunnel)
  - the hosts with the older version
  - the initiating router
  - the intended router
  - the joining controller
  - the joining controller and the leader
  - the k3s host, as root
  - the leader
  - the leader or the standalone controller
  - the leader, as the service user
  - the member with the highest index
  - the mismatched router's host
  - the network that carries the service
  - the new controller
  - the new leader
  - the other controller
  - the other controller's host
  - the other host
  - the other router's host
  - the peer that the message names
  - the peer's host
  - the proxy
  - the rejected controller
  - the rejected peer
  - the rejected router's host
  - the rejecting router's host
  - the removed controller
  - the router at the other end
  - the router's host and the controllers' hosts
  - the routers' hosts
  - the same controller
  - the second controller
  - the second host
  - the server
  - the server behind the proxy
  - the server's host
  - the share owner's host
  - the sole controller's host, as the service user
  - the terminating router
  - the terminating router's host
  - the upgraded controller
  - the user's device
  - the web server in front of zrok
  - the zrok controller's host
  - the zrok frontend's host
  - this member
