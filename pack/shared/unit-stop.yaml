# The stop of a unit. It has no effect, because it dates the exit only of a process that logs no shutdown.
version: 1

signatures:
  - id: service-stop-requested
    title: Service is being stopped
    category: deployment
    severity: info
    program: deployment
    texts:
      - 'Stopping %s.service - %s' # systemd 252
      - Stopping OpenZiti Controller # systemd before 249, with the units of the packages
      - Stopping OpenZiti Router
      - Stopping Ziti Edge Tunnel
    capture:
      stop-requested: {text: "yes"}
    meaning: A user, a job or the host's shutdown asked systemd to stop or restart the process.
    samples:
      match: ['Oct 20 09:00:00 gw1 systemd[1]: Stopping ziti-edge-tunnel.service - Ziti Edge Tunnel...']
      no-match: ['Oct 20 09:00:00 gw1 systemd[1]: Started ziti-edge-tunnel.service - Ziti Edge Tunnel.']

  - id: service-stopped
    title: Service stopped
    category: deployment
    severity: info
    program: deployment
    texts:
      - 'Stopped %s.service - %s' # systemd 252
      - Stopped OpenZiti Controller # systemd before 249, with the units of the packages
      - Stopped OpenZiti Router
      - Stopped Ziti Edge Tunnel
    capture:
      unit-stopped: {text: "yes"}
    meaning: systemd has stopped the unit, on request or before restarting it.
    samples:
      match: ['Oct 20 09:00:00 gw1 systemd[1]: Stopped ziti-edge-tunnel.service - Ziti Edge Tunnel.']
      no-match: ['Oct 20 09:00:00 gw1 systemd[1]: Stopping ziti-edge-tunnel.service - Ziti Edge Tunnel...']
