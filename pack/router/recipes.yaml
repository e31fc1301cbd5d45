# Procedures that several rules about routers share.
version: 1

recipes:
  - id: recipe-resync-router-model
    title: Resync a router's data model
    purpose: repair
    steps:
      - repair: Restart the router if the errors continue, so that it synchronizes again.
        command: '@restart ziti-router'
        run-on: the router's host
        warning: restarting drops all connections through this router.
        if: {versions: '<2.0.1'}
      - check: Validate the router data model against the controllers.
        command: ziti fabric validate router-data-model 'id="{router|the ID that ziti fabric list routers shows}"'
        expect: '"0 errors found".'
        if: {versions: '>=2.0.1'}
      - repair: If errors remain, resync the router data model.
        command: ziti fabric validate router-data-model 'id="{router|the ID that ziti fabric list routers shows}"' --fix
        warning: this can crash a router that runs 1.3.0 to 2.0.0 (`defect-ziti-4058`).
        if: {versions: '>=1.3'}
