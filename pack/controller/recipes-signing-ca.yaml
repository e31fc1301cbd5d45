version: 1

recipes:
  # A router is verified against identity.ca and the intermediates that it sends, and a stock identity.ca has only the root.
  - id: recipe-renew-signing-ca
    title: Renew the CA of the routers and identities
    inline: true
    steps:
      - repair: >-
          Renew that CA with its existing key and subject, replace it in the chain files, and add it to the
          `identity.ca` bundle, because routers keep sending the expired copy. Then restart the controller. In a
          cluster, do so on each controller in turn.
        command: '@restart-with-files ziti-controller'
        run-on: "{node|the controller's host}"
        warning: a new key would lock out every router and identity. Restarting drops the controller's connections.
        impact: stop
        member: '{node}'
      - repair: >-
          Renew the router's certificates, whose chains include the expired copy. Restart one router at a time
          with `--extend`, which the package, image and chart pass.
        command: '@restart ziti-router'
        run-on: each router's host
        warning: this drops that router's connections.
      - confirm: Confirm that clients can log in, and that the routers are online.
        command: ziti fabric list routers 'limit none'
        expect: true in the ONLINE column.
