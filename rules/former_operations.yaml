# Former names of operations, which rule files may still use, and their current names.
accept logins of another controller: validate a peer controller's tokens
answer a request: handle a request
apply a change to the model: apply a data model change
bring back a cluster that has lost its majority: recover from quorum loss
build a link: establish a link
carry data: forward data
change a router: update a router
check or watch the network: inspect the network
check the server behind a service: run a service health check
check the state of a device: complete a posture check
choose a leader: elect a leader
clean up after ended sessions: clean up expired API sessions
connect to another controller: connect to a peer controller
connect to the server behind a service: connect to a backend server
copy the data of a controller: back up the database
end a connection: close a connection
enrol a device: enroll an identity
enrol a device with its own certificate: enroll an identity with a third-party CA
enrol a router: enroll a router
enrol through an identity provider: enroll through an identity provider
follow the list of services: refresh the service list
give a member of the cluster fresh data: reset and rejoin a member
give a second factor: complete MFA
handle an event of the SDK: handle an SDK event
keep a TLS connection: maintain a TLS connection
keep a connection to a controller: maintain a control channel
keep a connection to an edge router: maintain an edge router connection
keep a link: maintain a link
keep a login alive: keep an API session alive
keep a program running: stay running
keep a router's copy of the policies: maintain the router data model
keep the list of controllers: update controller endpoints
keep the network in order: synchronize network state
load an identity provider: load an external JWT signer
log in: authenticate
log in through an identity provider: authenticate with an identity provider
log in with a certificate: authenticate with a certificate
log in with a password: authenticate with a password
open a port: listen on a port
put a cluster back to a copy: restore a backup
read the configuration: load the configuration
renew a login: refresh an API session
resolve names: resolve DNS names
set up a new controller: initialize a controller
stop a program: shut down
take access away: revoke access
take settings from a controller: apply a controller-managed config
take traffic from a load balancer: receive load balancer traffic
