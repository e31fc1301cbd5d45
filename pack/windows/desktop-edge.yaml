# Ziti Desktop Edge for Windows.
version: 1

signatures:
  - id: windows-tunneler-killed-as-blocked
    title: Ziti Desktop Edge restarted an unresponsive tunneler
    category: clients
    severity: error
    program: edge-tunnel
    operation: run a tunneler
    texts:
      - forcefully stopping ziti-edge-tunnel as it has been blocked for too long # desktop-edge-win/ZitiUpdateService/UpdateService.cs, from 2.4.1.0
    meaning: >-
      The monitor service killed ziti-edge-tunnel after repeated missed aliveness checks, dropping all connections.
    resolved-meaning: >-
      The monitor service killed ziti-edge-tunnel after repeated missed aliveness checks, which dropped all connections.
    causes:
      - cause: The tunneler was still loading thousands of services, and 2.5.1.0 and earlier wait only 15 seconds.
        check: the tunneler's log shows services loading until it was killed.
      - cause: The host was overloaded or had just woken from sleep.
      - cause: The tunneler hung.
        check: its log stops some time before it was killed.
    steps:
      - case: Ziti Desktop Edge is older than 2.5.1.1
        repair: Upgrade it, so that it waits a minute.
        run-on: the client
      - case: a slow host needs longer
        repair: >-
          Raise `AlivenessChecksBeforeAction` (default 12) in the monitor service's settings.json. Real hangs then
          take longer to detect.
        run-on: the client
      - case: the tunneler's log stopped before it was killed
        investigate: Send a feedback bundle to the vendor.
        run-on: the client
      - prevent: If Ziti Desktop Edge is older than 2.5.1.1, upgrade it, so that it waits a minute.
        run-on: the client
        for: resolved
      - confirm: After several minutes, confirm that the tunneler has not been restarted again.
        command: Get-Process ziti-edge-tunnel | Select-Object StartTime
        expect: a time no later than the repair.
        run-on: the client (PowerShell as administrator)
    see-also: '`appears blocked and has been for N times` precedes this message.'

  - id: windows-tunneler-down
    title: Windows tunneler service exited unexpectedly
    category: clients
    severity: critical
    symptom: true
    program: edge-tunnel
    operation: run a tunneler
    texts:
      - SERVICE IS DOWN and did not exit cleanly. # desktop-edge-win/ZitiUpdateService/UpdateService.cs
    harmless-note: >-
      This is harmless if the service is still running and logging, which means that only the monitor's connection
      dropped.
    harmless:
      - {then: [windows-monitor-connected], within: 10s}
    meaning: The monitor lost its connection to the tunneler without a shutdown notice.
    resolved-meaning: The monitor lost its connection to the tunneler without a shutdown notice.
    causes:
      - cause: The tunneler crashed.
        check: its log ends abruptly.
      - cause: A user or another process killed the tunneler.
        check: run `Get-Service ziti`.
    steps:
      - restore: If the `ziti` service is stopped, start it.
        command: Start-Service ziti
        run-on: the client (PowerShell as administrator)
      - prevent: If the tunneler exits again, upgrade Ziti Desktop Edge and report the crash.
      - confirm: Confirm that the service is running.
        command: Get-Service ziti
        expect: '`Running`.'
        run-on: the client (PowerShell)
    see-also: After a restart, the tunneler logs `service begins`.

  - id: windows-aliveness-check-missed
    title: Windows tunneler missed an aliveness check
    category: clients
    severity: info
    program: edge-tunnel
    texts:
      - ziti-edge-tunnel aliveness check %s appears blocked and has been for %s times. AlivenessChecksBeforeAction:%s # desktop-edge-win/ZitiUpdateService/UpdateService.cs, from 2.5.1.1
    meaning: >-
      A few consecutive misses are normal on a busy host. A steadily rising count means that the tunneler is hung.
    see-also: If a limit is set, `forcefully stopping` follows.

  - id: windows-name-rules-not-set
    title: Tunneler could not update Windows NRPT rules or DNS settings
    category: clients
    severity: warning
    program: edge-tunnel
    operation: resolve DNS names
    texts:
      - 'Add test NRPT rule: %s(err=%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/windows-scripts.c, older releases
      - Could not execute the command due to %s # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/windows-scripts.c
      - 'Delete single NRPT rule: %s(err=%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/windows-scripts.c, older releases
      - Failed to run command %s # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/windows-scripts.c
      - 'Remove all NRPT script: %s(err=%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/windows-scripts.c, older releases
      - 'Remove domains NRPT script: %s(err=%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/windows-scripts.c, older releases
      - 'Remove orphaned NRPT script: %s(err=%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/windows-scripts.c
      - 'Update Interface metric script: %s(err=%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/windows-scripts.c, older releases
      - get connection specific domains script failed # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/windows-scripts.c, older releases
      - get test nrpt rule script failed # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/windows-scripts.c
      - 'Add domains NRPT script: %s(err=%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/windows-scripts.c, from 1.3.2
    harmless-note: Isolated occurrences at startup or shutdown are harmless if service hostnames resolve.
    harmless:
      - {times: 3, in: 1h}
      - {start: 1m}
    meaning: >-
      A PowerShell command failed. The tunneler uses PowerShell to direct service hostnames to its resolver, so those
      names may fail to resolve, or keep resolving after the tunneler stops.
    causes:
      - cause: PowerShell is not on the service's PATH, or application control or antivirus software blocked it.
    steps:
      - check: List the NRPT rules.
        command: Get-DnsClientNrptRule
        expect: a rule for each intercepted hostname, with `ziti-edge-tunnel` in its comment.
        run-on: the client (PowerShell)
      - repair: >-
          If they are missing or stale, put PowerShell on the system PATH or exempt the tunneler in the software that
          blocks it. Then restart the service.
        command: Restart-Service ziti
        run-on: the client (PowerShell as administrator)
        warning: restarting drops all connections through the tunneler.
      - confirm: Confirm that an intercepted hostname resolves.
        command: Resolve-DnsName {.intercepted-name|an intercepted hostname}
        expect: an address in the tunneler's DNS range, by default 100.64.0.0/10.
        run-on: the client (PowerShell)

  - id: windows-housekeeping-failed
    title: Tunneler could not flush the Windows DNS cache or update its log link
    category: clients
    severity: info
    program: edge-tunnel
    texts:
      - 'DnsFlushResolverCache failed: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/windows/tun.c
      - 'Failed loading DnsFlushResolverCache function: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/windows/tun.c
      - 'Update symlink script: %s(err=%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/windows-scripts.c, older releases
    meaning: The tunneler keeps running. Cached DNS answers stay until they expire, or the link names an older log file.
    samples:
      match:
        - '[2026-03-03T10:00:01.120Z]   ERROR ziti-edge-tunnel:tun.c:170 flush_dns() DnsFlushResolverCache failed: 1722'

  - id: tunneler-started-by-hand-on-windows
    title: Tunneler was not started as a Windows service
    category: clients
    severity: info
    program: edge-tunnel
    operation: start a tunneler
    texts:
      - 'StartServiceCtrlDispatcher failed (%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/windows-service.c
    meaning: >-
      Error 1063 means that `ziti-edge-tunnel.exe run` was launched from a console. It runs only while that window is
      open.
    steps:
      - repair: Start the tunneler as a service.
        command: net start ziti
        run-on: the client, as administrator

  - id: tunneler-service-not-installed-on-windows
    title: Tunneler's Windows service could not be installed or removed
    category: clients
    severity: error
    program: edge-tunnel
    operation: start a tunneler
    texts:
      - 'OpenSCManager failed (%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/windows-service.c
      - 'CreateService failed (%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/windows-service.c
      - 'DeleteService failed (%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/windows-service.c
    meaning: The Service Control Manager returned the Windows error code shown.
    causes:
      - cause: The console is not running as administrator.
        if: {text: ['failed (5)']}
      - id: exists
        cause: The service already exists.
        if: {text: [1073]}
      - id: being-deleted
        cause: The service is marked for deletion; close any open Services windows.
        if: {text: [1072]}
    steps:
      - repair: Uninstall the existing service first, or keep using it.
        warning: the service may belong to Desktop Edge, and uninstalling it drops its connections.
        for: exists
      - repair: Close all Services windows, and run the command again.
        for: being-deleted
      - repair: Run the command again from an administrator console.
        run-on: the client
      - confirm: Confirm that the command reports `Service installed successfully` or `Service deleted successfully`.

  - id: windows-tunneler-does-not-stop
    title: Ziti Desktop Edge timed out stopping the tunneler
    category: clients
    severity: error
    program: edge-tunnel
    operation: shut down
    texts:
      - Timout while trying to stop service! # desktop-edge-win/ZitiUpdateService/UpdateService.cs, until 2.1
      - Timeout while trying to stop service! # desktop-edge-win/ZitiUpdateService/UpdateService.cs
      - Unexpected error when closing the %s! # desktop-edge-win/ZitiUpdateService/UpdateService.cs
    meaning: >-
      The monitor could not stop the tunneler within 30 seconds, or failed to kill it or the UI.
    causes:
      - cause: The tunneler is hung.
        check: its log has stopped.
      - cause: The tunneler is still starting or is closing many connections.
        check: run `Get-Service ziti`.
      - id: ui-running
        cause: The monitor could not kill the UI.
        headline: Ziti Desktop Edge could not close its UI for an update
        if: {text: [when closing the UI, 'when closing the "UI']}
    steps:
      - repair: If the update does not finish, exit the Ziti Desktop Edge UI and run the update again.
        run-on: the client
        for: ui-running
      - check: Check the service's status.
        command: Get-Service ziti
        expect: '`Stopped`, or `StopPending` or `Running` if it is stuck.'
        run-on: the client (PowerShell)
      - repair: If it has not stopped, kill the process; Desktop Edge 1.6.15 and later try this automatically.
        command: Stop-Process -Name ziti-edge-tunnel -Force
        run-on: the client (PowerShell as administrator)
        warning: this drops all connections through the tunneler.
      - repair: If an update was interrupted, run it again. Then start the service.
        command: Start-Service ziti
        run-on: the client (PowerShell as administrator)
      - confirm: Confirm that the service is running.
        command: Get-Service ziti
        expect: '`Running`.'
        run-on: the client (PowerShell)

  - id: windows-update-not-loaded
    title: Ziti Desktop Edge could not download an update
    category: clients
    severity: warning
    program: edge-tunnel
    texts:
      - copying update package failed! # desktop-edge-win/ZitiUpdateService/UpdateService.cs
      - 'The file was downloaded but the hash is not valid. The file will be removed:' # desktop-edge-win/ZitiUpdateService/UpdateService.cs
      - 'StageInstallForRestart: hash invalid, removing' # desktop-edge-win/ZitiUpdateService/UpdateService.cs
      - 'DOWNLOAD URL not found at:' # desktop-edge-win/ZitiUpdateService/checkers/GithubCheck.cs
      - Unexpected error has occurred during the check for ZDE updates # desktop-edge-win/ZitiUpdateService/UpdateService.cs
      - Unexpected error in CheckUpdate # desktop-edge-win/ZitiUpdateService/UpdateService.cs
      - 'StageInstallForRestart: unexpected error staging installer' # desktop-edge-win/ZitiUpdateService/UpdateService.cs
    harmless-note: This is expected while the host is offline, for example just after waking.
    harmless:
      - {times: 3, in: 24h}
    meaning: The current version keeps running, and the update is retried later.
    causes:
      - cause: The update server is unreachable or blocked by a proxy.
        check: run `Test-NetConnection get.openziti.io -Port 443`.
        if: {not-text: [DOWNLOAD URL not found], state: connect-fails}
      - id: bad-hash
        cause: The download is incomplete or was altered, or the published checksum is wrong.
        if: {text: [hash is not valid, hash invalid]}
      - id: download-url-not
        cause: The release that the update URL describes has no installer.
        if: {text: [DOWNLOAD URL not found]}
    steps:
      - check: Check that the update server is reachable.
        command: Test-NetConnection get.openziti.io -Port 443
        expect: '`TcpTestSucceeded : True`.'
        run-on: the client (PowerShell)
        for: [not download-url-not or bad-hash, connect-fails]
      - repair: If the update is urgent, install it manually.
        run-on: the client

  - id: windows-update-not-installed
    title: Ziti Desktop Edge failed to install an update
    category: clients
    severity: error
    program: edge-tunnel
    texts:
      - 'ZitiUpgradeSentinel completed exceptionally:' # desktop-edge-win/ZitiUpgradeSentinel/Program.cs
      - ZitiUpgradeSentinel timed out waiting for service restart # desktop-edge-win/ZitiUpgradeSentinel/Program.cs
      - Unexpected error during installation # desktop-edge-win/ZitiUpdateService/UpdateService.cs
    meaning: >-
      The installer failed, or the new tunneler did not start within five minutes. The update stops the old tunneler
      and the UI first, so both may be down.
    causes:
      - cause: The installer failed its signature check, was blocked or never started.
        check: read ZitiUpdateService.log in `logs\ZitiMonitorService` under the installation directory.
      - cause: The installer is waiting for input or for another installation.
        check: run `Get-Process msiexec`.
    steps:
      - investigate: Find the reason in the monitor service's log.
        command: Get-Content 'C:\Program Files (x86)\NetFoundry Inc\Ziti Desktop Edge\logs\ZitiMonitorService\ZitiUpdateService.log' -Tail 60
        run-on: the client (PowerShell)
      - repair: If the tunneler is stopped, start it, and reopen the UI from the Start menu.
        command: Start-Service ziti
        run-on: the client (PowerShell as administrator)
      - repair: Download the new version again from the official releases, and install it manually.
        run-on: the client
      - confirm: Confirm that the UI shows the new version.

  - id: windows-upgrade-sentinel-not-started
    title: Ziti Desktop Edge could not start its upgrade sentinel
    category: clients
    severity: warning
    program: edge-tunnel
    texts:
      - cannot start sentinel service. # desktop-edge-win/ZitiDesktopEdge.Client/Utility/UpgradeSentinel.cs
    meaning: The update is not affected, but the UI does not reopen automatically afterward.
    steps:
      - repair: After the update, open Ziti Desktop Edge from the Start menu.
        run-on: the client
      - confirm: Confirm that the UI shows the new version.
    samples:
      match:
        - '[2026-03-03T10:00:01.120Z]  WARN	ZitiDesktopEdge.Utility.UpgradeSentinel	cannot start sentinel service. source file doesn''t exist? ZitiUpgradeSentinel.exe'

  - id: windows-window-not-started
    title: Ziti Desktop Edge UI did not start after an update
    category: clients
    severity: warning
    program: edge-tunnel
    texts:
      - cannot start the UI. too many directories to search??? Found # desktop-edge-win/ZitiUpgradeSentinel/Program.cs
    meaning: >-
      The update succeeded and the tunneler is running. The UI was not launched because several directories in
      `Program Files (x86)` start with `NetFoundry`.
    steps:
      - repair: Open Ziti Desktop Edge from the Start menu.
        run-on: the client
      - check: Find the directory that is in use.
        command: sc.exe qc ziti
        expect: the directory in `BINARY_PATH_NAME`.
        run-on: the client (PowerShell)
      - repair: >-
          If another `NetFoundry` directory is left over from an older Desktop Edge, and not used by a different
          product, remove it.
        run-on: the client
        risky: true
      - confirm: Confirm that the UI shows the new version.

  - id: windows-monitor-away
    title: Ziti Desktop Edge monitor service is offline
    category: clients
    severity: warning
    program: edge-tunnel
    texts:
      - the monitor service appears offline. # desktop-edge-win/DesktopEdge/MainWindow.xaml.cs
    harmless-note: This is expected for a few minutes after boot because the monitor starts with a delay.
    harmless:
      - {start: 3m}
    meaning: A running tunneler is unaffected, but the UI cannot start or stop it, and it is not monitored or updated.
    steps:
      - restore: If the monitor service is stopped, start it.
        command: Start-Service ziti-monitor
        run-on: the client (PowerShell as administrator)
      - confirm: Confirm that the monitor service is running.
        command: Get-Service ziti-monitor
        expect: '`Running`.'
        run-on: the client (PowerShell)

  - id: windows-identity-not-added
    title: Ziti Desktop Edge failed to enroll an identity
    category: clients
    severity: error
    program: edge-tunnel
    operation: enroll an identity
    texts:
      - 'JWT is invalid?' # desktop-edge-win/DesktopEdge/MainWindow.xaml.cs
      - {text: 'failed to enroll. %s', generic: true} # desktop-edge-win/ZitiDesktopEdge.Client/ServiceClient/DataClient.cs
    meaning: The selected file is not a valid enrollment token, or the tunneler could not enroll with it.
    causes:
      - id: jwt-invalid
        cause: The file is not a JWT, or uses an unsupported enrollment method such as `updb`.
        if: {text: [JWT is invalid]}
      - cause: The token has expired or was already used.
        check: read the tunneler service's log at that time.
        if: {not-text: [JWT is invalid]}
    steps:
      - {recipe: recipe-issue-token, for: jwt-invalid}
      - {investigate: Find the reason in the tunneler's log., run-on: the client, for: not jwt-invalid}
      - case: the token has expired or was used
        repair: Have the network administrator issue a new one.
        command: zlog rules show recipe-replace-enrollment
        warning: this invalidates the old token.
        for: not jwt-invalid
      - confirm: Add the identity again, and confirm that Ziti Desktop Edge lists it.

  - id: windows-address-not-reached
    title: Ziti Desktop Edge cannot reach the controller URL
    category: clients
    severity: error
    program: edge-tunnel
    operation: enroll an identity
    texts:
      - 'TLS trust issue with URL:' # desktop-edge-win/DesktopEdge/Views/Controls/AddIdentityUrl.xaml.cs
      - 'Bunk URL or DNS resolution failed:' # desktop-edge-win/DesktopEdge/Views/Controls/AddIdentityUrl.xaml.cs
      - 'Could not connect to URL, status=' # desktop-edge-win/DesktopEdge/Views/Controls/AddIdentityUrl.xaml.cs
      - connecting to the url provided failed # desktop-edge-win/DesktopEdge/Views/Controls/AddIdentityUrl.xaml.cs
    meaning: Enrollment by URL failed because the client could not fetch the external JWT signers from that URL.
    causes:
      - id: tls-trust-issue
        cause: Windows does not trust the controller's certificate, which enrollment by URL requires.
        if: {text: [TLS trust issue], state: tls-fails}
      - id: bunk-url
        cause: The URL is mistyped, or its hostname does not resolve.
        if: {text: [Bunk URL], state: dns-fails}
      - id: could-not-connect
        cause: The controller is down or unreachable at that address and port.
        if: {text: [Could not connect], state: connect-fails}
    steps:
      - repair: Enroll with a JWT instead, which does not need a trusted certificate.
        for: tls-trust-issue
      - repair: Correct the URL, or fix DNS for its hostname.
        for: bunk-url
      - check: Check that the port in the URL is correct, and that the controller is running and listening on it.
        for: could-not-connect
      - repair: If the controller is listening on that port, open the port in the firewalls on the path.
        warning: open only that port, and only to the networks that need it.
        for: could-not-connect
        risky: true
      - check: Open the URL in a browser on the same host to see the DNS or certificate error.
        run-on: the client
      - repair: If the certificate is not trusted, enroll with a JWT instead.
        run-on: the client
      - confirm: Add the identity again, and confirm that Ziti Desktop Edge lists it.

  - id: windows-settings-not-restored
    title: Ziti Desktop Edge could not restore its update settings after a Windows upgrade
    category: clients
    severity: warning
    program: edge-tunnel
    operation: load the configuration
    texts:
      - failed restoring backup files from # desktop-edge-win/ZitiUpdateService/utils/WindowsUpgradeBackup.cs
      - failed to copy backup file # desktop-edge-win/ZitiUpdateService/utils/WindowsUpgradeBackup.cs
    meaning: >-
      The monitor service could not copy its settings back from Windows.old, so it uses the default update settings.
      Identities are restored separately, by the tunneler.
    steps:
      - repair: Set the automatic update options again in the UI, if you had changed them.
        run-on: the client
      - confirm: Confirm that the UI shows the intended update settings.

  - id: windows-bypass-route-not-renewed
    title: Tunneler failed to create an exclusion route
    category: clients
    severity: warning
    program: edge-tunnel
    operation: set up interception
    texts:
      - 'failed to create exclusion route[%s]: %s(%s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/windows/tun.c
      - 'failed to create exclusion route: %s(%s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/windows/tun.c
    harmless-note: This is expected for a few minutes after a network change.
    retried: {limit: 30m}
    meaning: >-
      Exclusion routes keep controller and router traffic out of the tunnel, so this matters only if a service
      intercepts that address. Ignore the misleading `The operation completed successfully`.
    causes:
      - cause: Error 1168 means that the route no longer existed.
        check: run `route print`.
        if: {text: [1168]}
    steps:
      - check: Check whether another VPN owns the default route.
        command: Get-NetRoute -DestinationPrefix 0.0.0.0/0
        expect: only the physical adapter's route, unless a VPN has added its own.
        run-on: the client (PowerShell)
      - repair: If the errors persist and services are slow or unreachable, restart the tunneler to recreate its routes.
        command: Restart-Service ziti
        run-on: the client (PowerShell as administrator)
        warning: restarting drops all connections through the tunneler.
      - confirm: Confirm the fix by connecting to an intercepted service from this host.
