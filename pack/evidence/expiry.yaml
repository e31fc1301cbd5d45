# Notes on certificates that expire soon. The first step follows the names of the files and their dates.
version: 1

recipes:
  - id: expiring-controller-certificate
    title: A controller's certificate expires soon
    steps:
      - do: Renew the controller's certificates through its package, image or chart, or reissue them from the same CA.

  - id: expiring-router-certificate
    title: A router's certificate renewal is overdue
    steps:
      - do: "Search the router's and the controllers' logs for `extend`, to find out why the automatic renewal is overdue."

  - id: expiring-ca-certificate
    title: A CA certificate expires soon
    steps:
      - do: "Renew the CA certificate with its existing key and subject, and update the chains and bundles that contain it."
        command: '@change-file'

  - id: expiring-other-certificate
    title: A certificate expires soon
    steps:
      - do: "Renew the certificate at its issuer. A router renews only its enrolled certificates, a week before they expire."
