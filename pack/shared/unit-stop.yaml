# A stop that systemd was asked for. It has no effect, because the process's own lines date its exit.
version: 1

signatures:
  - id: service-stop-requested
    title: Service is being stopped
    category: deployment
    severity: info
    program: deployment
    texts:
      - 'Stopping ziti-%s.service - %s' # systemd 252
      - Stopping OpenZiti Controller # systemd before 249, with the units of the packages
      - Stopping OpenZiti Router
      - Stopping Ziti Edge Tunnel
    capture: {stop-requested: {text: "yes"}}
    meaning: A user, a job or the host's shutdown asked systemd to stop or restart the process.
    samples:
      match: ['Oct 20 09:00:00 gw1 systemd[1]: Stopping ziti-edge-tunnel.service - Ziti Edge Tunnel...']
      no-match: ['Oct 20 09:00:00 gw1 systemd[1]: Started ziti-edge-tunnel.service - Ziti Edge Tunnel.']
