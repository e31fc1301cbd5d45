signatures:
  - name: Upload failed
    pattern: upload failed
    diagnosis: The bucket is full.
    remediation: Raise the quota.
  - id: two
    when: upload failed
    steps: Restart it
