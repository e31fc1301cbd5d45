# Notes on files that a check could not use. A note is the title, followed by the first step. It is shown after the name
# of the file, and the names in the rows that it is about follow the title. See docs/evidence.md.
version: 1

recipes:
  - id: skipped-file-not-recognized
    title: Not read, because no line was recognized
    steps:
      - do: "Save logs and command output unmodified, or leave out unrelated files."

  - id: skipped-file-empty
    title: Empty, as after a command that failed, so the list was not checked
    steps:
      - do: "Run the command again, and read its error."

  - id: skipped-files-left-out
    title: Files that zlog did not recognize were left out of this bundle
    steps:
      - do: "Check the list in checklist.md, and ask the sender for any that you need."

  - id: skipped-file-in-unknown-form
    title: Not read, because the configuration or certificate is part of other text
    steps:
      - do: "Provide the file that the controller or router loads."

  - id: skipped-evidence-inside-log
    title: Read as a log, so the configuration, certificate or list in it was not checked
    steps:
      - do: "Save that part to a file of its own."

  - id: skipped-configuration-copy
    title: Skipped as a copy of another configuration
    steps:
      - do: "Analyze it separately if it is in use."

  - id: skipped-unused-certificate
    title: Outside its validity period, but no configuration in the input uses it
    steps:
      - do: "Add the configuration if a node uses it."

  - id: skipped-certificates-missing
    title: Some certificates were not checked
    steps:
      - do: "Add the PEM files named under identity, in one directory for each host."

  - id: skipped-address-is-variable
    title: An advertised address is a variable, so it was not compared with the SANs
    steps:
      - do: "Replace the variable with its value in a copy of the file."

  - id: skipped-member-list-origin-unknown
    title: If this list is the leader's, the cluster has a disconnected voter
    steps:
      - do: "Save the leader's list with the leader's ID in the file name, as in <ID>-members.txt."

  - id: skipped-member-list-from-follower
    title: Voter connections were not checked, because this list is a follower's
    steps:
      - do: "Save the leader's list with the leader's ID in the file name, as in <ID>-members.txt."

  - id: skipped-list-incomplete
    title: Not checked, because the list is incomplete
    steps:
      - do: "Export it again with 'limit none'."

  - id: skipped-output-not-used
    title: Has output of the ziti CLI that zlog does not use
    steps:
      - do: "Provide the policy advisor's rows, a list of terminators, routers or links, or a service's configs with -j."

  - id: skipped-terminator-list-empty
    title: Lists no terminators, and a service without one cannot be dialed
    steps:
      - do: "Add the log of the tunneler or router that should host the service."

  - id: skipped-link-down
    title: Lists a link that is down or not connected
    steps:
      - do: "Check the logs of both of its routers."

  - id: skipped-service-config-without-logs
    title: A service config does not show whether its addresses are right
    steps:
      - do: "Add the logs of the client and of the hosting tunneler."

  - id: skipped-router-list-missing
    title: Terminators were not checked for offline routers
    steps:
      - do: "Add the output of `ziti edge list edge-routers -j 'limit none'`."

  - id: skipped-terminator-list-missing
    title: Services were not checked for terminators on the offline routers
    steps:
      - do: "Add the output of `ziti edge list terminators -j 'limit none'`."

  - id: skipped-stack-sample
    title: This is a goroutine dump from `ziti agent stack`, not a crash, and it shows no known bug, deadlock or pile-up
    steps:
      - do: "Attach it to the ticket if the process hangs."

  - id: skipped-inspect-output
    title: This is output of `ziti fabric inspect`, which zlog does not analyze
    steps:
      - do: "Add the logs of the inspected nodes, if they are missing."

  - id: skipped-memory-dump
    title: This memory dump is from a stall or crash of the tunneler, perhaps an old one, and zlog does not analyze it
    steps:
      - do: "Share it only privately, because it can contain keys."

  - id: skipped-status-without-identities
    title: The tunneler has no identities, so there was nothing to check
    steps:
      - do: "Add an identity, or check its log for one that failed to load."

  - id: skipped-status-lacks-session
    title: A status does not show whether an identity is authenticated
    steps:
      - do: "Add the tunneler's log, or the output of `ziti-edge-tunnel dump`."

  - id: skipped-posture-flags
    title: Posture checks marked as failing were ignored, because an HA or 2.x controller marks compliant devices that way too
    steps:
      - do: "If dials fail, add the edge router's log, which shows a denial."

  - id: skipped-output-lacks-command
    title: Decides no cause, because it does not show whose rows it has or that it has them all
    steps:
      - do: "Run the command for the failing service without a pipe, and save it with the command line and the next prompt."

  - id: skipped-output-of-other-tool
    title: Has command output that is not known to be healthy
    steps:
      - do: Check that output yourself.

  - id: skipped-status-only
    title: Has only commands and their status, which show no known fault
    steps:
      - do: "The answer rests on the other files."

  - id: skipped-listed-not-healthy
    title: Lists a container or pod that is not known to be healthy
    steps:
      - do: "Add its log if it has one, and for a pod the output of `kubectl describe pod`."

  - id: skipped-program-not-listed
    title: Does not list every program whose log was provided
    steps:
      - do: "Check that it is running. Include stopped containers with `ps -a`, or all namespaces with `get pods -A`."

  - id: skipped-listing-not-read
    title: Has a list of containers or pods that is in an unknown form, or has none of OpenZiti's
    steps:
      - do: "Paste the default output of `docker compose ps -a` or `kubectl get pods -A`."

  - id: skipped-json-of-any-program
    title: Has JSON lines that could be any program's
    steps:
      - do: "Export OpenZiti's logs unchanged, or leave out unrelated files."

  - id: skipped-member-list-without-voters
    title: Has a member list without voters, as an uninitialized controller prints
    steps:
      - do: "Add the list from the leader."

  - id: skipped-identity-may-be-unused
    title: Some identities have no online router for a service, which matters only if they use it
    steps:
      - do: "Run the policy advisor for one identity to get the steps for it."

  - id: skipped-terminator-not-validated
    title: The terminators of some routers could not be validated
    steps:
      - do: "Check that those routers are online, and validate again."

  - id: skipped-nothing-to-check
    title: Not enough for any check
    steps:
      - do: "Add the logs, or the complete output with its command line and the next prompt."
