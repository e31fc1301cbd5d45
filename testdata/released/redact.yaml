version: 1
patterns:
  - {class: customer, regex: 'cust-(\d{6})', mode: standard}
keys:
  secret: [vaultPass]
  host: [siteName]
allow:
  values: [lab-gw]
  hosts: [docs.example.org]
