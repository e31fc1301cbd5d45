# Changing the name that a router advertises. This relies on the source of OpenZiti 1.1.15, 1.6.8 and 2.0.3:
# - From 1.4, a router exits while it loads its config if its certificate lacks an advertised name (env/config.go).
# - With --extend, it requests certificates for the SANs in its config as it starts (certchecker.go), and the controller
#   signs those (model/enrollment_mod_erott.go). In 1.1, only a router with an `edge` section does.
# - The package passes that flag in ZITI_ARGS. The entrypoint of the image and the chart adds it if
#   ZITI_AUTO_RENEW_CERTS is true, which is the default. Other installations may not, so the recipe tests the renewal.
# - The chart replaces the pod when its config changes. From chart 1.0.11, links use the edge listener's name.
# - The SANs are under `edge.csr`, unless a top-level `csr` replaces that block (env/config_edge.go).
version: 1

actions:
  - name: add-router-name
    does: restart
    command: "sudoedit /var/lib/ziti-router/config.yml &&\nsudo systemctl restart ziti-router"
    forms:
      - in: docker
        command: '@restart-reconfigured ziti-router'
        note: Changing `ZITI_ROUTER_ADVERTISED_ADDRESS` does not edit an existing config. The Compose file must publish its port.
      - in: kubernetes
        command: '@set-values ziti-router --set "csr.sans.dns={{new-host|that name}}"'
        note: For an IP address, set `csr.sans.ip` instead. This replaces the list, so include the entries that it has.

  - name: advertise-router-name
    does: restart
    command: "sudoedit /var/lib/ziti-router/config.yml &&\nsudo systemctl restart ziti-router"
    forms:
      - {in: docker, command: '@restart-reconfigured ziti-router'}
      - in: kubernetes
        command: '@set-values ziti-router --set edge.advertisedHost={new-host|that name}'
        note: >-
          Links follow this value from chart 1.0.11. If they have their own `linkListeners.transport.advertisedHost`, set
          the value of each listener that you rename. An ingress or a load balancer must publish its `advertisedPort`.

  - name: advertise-link-name
    does: restart
    command: "sudoedit /var/lib/ziti-router/config.yml &&\nsudo systemctl restart ziti-router"
    forms:
      - {in: docker, command: '@restart-reconfigured ziti-router'}
      - in: kubernetes
        command: '@set-values ziti-router --set linkListeners.transport.advertisedHost={new-host|that name}'
        note: An ingress or a load balancer must publish its `advertisedPort`.

recipes:
  - id: recipe-rename-router
    title: Give a router another advertised name
    purpose: repair
    summary: Renew the certificate first. In 1.4 and later, a router exits if it advertises a name that is not in its SANs.
    instead:
      - If the router does not renew its certificate in step 2, use `zlog rules show recipe-enrol-router` for that step.
    steps:
      - do: >-
          Add a name that {peers|its peers} can reach to `edge.csr.sans`, under `dns` or `ip`, and restart the router. Do
          not advertise it yet.
        command: '@add-router-name'
        run-on: "{router|the router's host}"
        warning: each restart drops its connections.
      - do: After a minute, check that it has renewed its certificate, as it does when started with `--extend`.
        command: "@log-recent ziti-router 5m | @search 'enrollment extension'"
        expect: '"{quote:router-renewed}", and no error. Otherwise, re-enroll it before you continue.'
        run-on: "{router|the router's host}"
      - do: >-
          Put that name in `advertise` of the `edge` listener, and of a link listener that has the same old name. Restart
          the router again.
        command: '@advertise-router-name'
        run-on: "{router|the router's host}"
        warning: in 1.4 and later, the router exits if its certificate lacks the name.
        if: {unknown: link}
      - do: >-
          Put that name in `advertise` under `link.listeners`, and in an `edge` listener that has the same old name. Restart
          the router again.
        command: '@advertise-router-name'
        run-on: "{router|the router's host}"
        warning: in 1.4 and later, the router exits if its certificate lacks the name.
        if: {known: link, not-text: [-transport., '-transport ', '-transport:']}
      # The Helm chart and its examples give a link listener such a name if it has one of its own.
      - do: Put that name in `advertise` under `link.listeners`. Restart the router again.
        command: '@advertise-link-name'
        run-on: "{router|the router's host}"
        warning: in 1.4 and later, the router exits if its certificate lacks the name.
        if: {known: link, text: [-transport., '-transport ', '-transport:']}
