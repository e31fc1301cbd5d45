version: 1

signatures:
  - id: windows-tunneler-killed-as-blocked
    title: The Windows client restarted its tunneler because it hung
    category: clients
    severity: error
    program: edge-tunnel
    attempt: run a tunneler
    texts:
      - forcefully stopping ziti-edge-tunnel as it has been blocked for too long # desktop-edge-win/ZitiUpdateService/UpdateService.cs, from 2.4.1.0
    meaning: >-
      The monitor service of the Windows client ended the tunneler because it had not answered for long, and starts it
      again; all connections were cut.
    causes:
      - cause: >-
          the tunneler was still starting: with thousands of services that takes long, and up to 2.5.1.0 the monitor waits for
          fifteen seconds only
        check: the tunneler's own log goes on with services until it ends
      - cause: the machine was overloaded or has just woken up
      - cause: the tunneler hung
        check: its own log has been silent for a while
    steps:
      - do: See whether it runs again.
        command: Get-Service ziti
        machine: on the client (PowerShell)
      - do: If it is ended again and again, update Ziti Desktop Edge to 2.5.1.1 or later, which waits for a minute.
        machine: on the client
        danger: An update restarts the tunneler and cuts its connections.
      - do: 'If that is not enough for a slow machine, raise `AlivenessChecksBeforeAction` (12 by default).'
        machine: on the client
        danger: A tunneler that really hangs is then noticed later.
      - do: If its log was silent before it was ended, send its feedback bundle to the vendor.
        machine: on the client
    beside: '`appears blocked and has been for N times` counts up to it.'

  - id: windows-tunneler-down
    title: The tunneler on Windows has ended
    category: clients
    severity: critical
    vague: true
    program: edge-tunnel
    attempt: run a tunneler
    texts:
      - SERVICE IS DOWN and did not exit cleanly. # desktop-edge-win/ZitiUpdateService/UpdateService.cs
    normal: 'If the service still runs and its log goes on: only the monitor''s connection was cut.'
    harmless:
      - {then: [windows-monitor-connected], within: 10s}
    meaning: >-
      The monitor service lost the tunneler's service, and no shutdown was announced. Usually the tunneler has ended, and
      no service can be reached from this machine until it runs again.
    causes:
      - cause: 'it crashed: its own log ends in the middle'
        check: Get-Service ziti
      - cause: somebody ended the process
        check: Get-Service ziti
    steps:
      - do: See whether the service runs.
        command: Get-Service ziti
        machine: on the client (PowerShell)
      - do: If it is stopped, start it.
        command: Start-Service ziti
        machine: on the client (PowerShell as administrator)
      - do: If it ends again, update the client and report it.
    beside: The tunneler's own log begins again with `service begins`.

  - id: windows-aliveness-check-missed
    title: The tunneler did not answer the monitor in time
    category: clients
    severity: info
    program: edge-tunnel
    texts:
      - ziti-edge-tunnel aliveness check %s appears blocked and has been for %s times. AlivenessChecksBeforeAction:%s # desktop-edge-win/ZitiUpdateService/UpdateService.cs, from 2.5.1.1
    meaning: >-
      The monitor service got no answer from the tunneler this time. A few in a row are normal on a busy machine; a count that
      grows means that it hangs.
    beside: '`forcefully stopping` follows if a limit is set.'

  - id: windows-name-rules-not-set
    title: Windows did not accept the tunneler's DNS rules
    category: clients
    severity: warning
    program: edge-tunnel
    attempt: resolve names
    texts:
      - 'Add test NRPT rule: %s(err=%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/windows-scripts.c, older releases
      - Could not execute the command due to %s # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/windows-scripts.c
      - 'Delete single NRPT rule: %s(err=%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/windows-scripts.c, older releases
      - 'DnsFlushResolverCache failed: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/windows/tun.c
      - 'Failed loading DnsFlushResolverCache function: %s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/windows/tun.c
      - Failed to run command %s # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/windows-scripts.c
      - 'Remove all NRPT script: %s(err=%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/windows-scripts.c, older releases
      - 'Remove domains NRPT script: %s(err=%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/windows-scripts.c, older releases
      - 'Remove orphaned NRPT script: %s(err=%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/windows-scripts.c
      - 'Update Interface metric script: %s(err=%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/windows-scripts.c, older releases
      - 'Update symlink script: %s(err=%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/windows-scripts.c, older releases
      - get connection specific domains script failed # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/windows-scripts.c, older releases
      - get test nrpt rule script failed # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/windows-scripts.c
    normal: Single lines at a start or a stop, as long as the names of services resolve.
    harmless:
      - {times: 3, in: 1h}
      - {start: 1m}
    meaning: >-
      The tunneler tells Windows by rules (NRPT) which names it answers itself. A command for that failed. So names of
      services may not resolve on this machine, or may still resolve after the tunneler has stopped.
    causes:
      - cause: PowerShell is restricted by a group policy, or virus protection stopped the command
        check: Get-ExecutionPolicy -List
      - cause: the machine's own group policy has rules of this kind, and Windows then ignores all others
        check: Get-DnsClientNrptPolicy
    steps:
      - do: See whether the rules are there.
        command: Get-DnsClientNrptRule
        machine: on the client (PowerShell)
      - do: >-
          If they are missing, restart the service, and ask the administrator of the machine to allow its PowerShell
          commands.
        command: Restart-Service ziti
        machine: on the client (PowerShell as administrator)
        danger: All connections through this tunneler are cut.

  - id: tunneler-started-by-hand-on-windows
    title: The tunneler was started by hand, not by Windows
    category: clients
    severity: warning
    program: edge-tunnel
    attempt: start a tunneler
    texts:
      - 'StartServiceCtrlDispatcher failed (%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/windows-service.c
    meaning: >-
      `ziti-edge-tunnel.exe run` expects that the service manager of Windows starts it. With 1063 it was started in a
      window instead: it runs there, as long as the window is open.
    steps:
      - do: Start the service instead of the program.
        command: net start ziti
        machine: on the client, in a window opened as administrator

  - id: tunneler-service-not-installed-on-windows
    title: Windows did not take or remove the tunneler's service
    category: clients
    severity: error
    program: edge-tunnel
    attempt: start a tunneler
    texts:
      - 'OpenSCManager failed (%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/windows-service.c
      - 'CreateService failed (%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/windows-service.c
      - 'DeleteService failed (%s)' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/windows-service.c
    meaning: The command should install or remove the tunneler as a service. The number is Windows' reason.
    causes:
      - cause: '`5`: the window was not opened as administrator'
      - cause: '`1073`: the service exists already'
      - cause: '`1072`: the service is being removed; close the windows that show the services'
    steps:
      - do: Open the window as administrator, and run the command again.
        machine: on the client

  - id: windows-tunneler-does-not-stop
    title: The Windows client cannot stop its tunneler
    category: clients
    severity: error
    program: edge-tunnel
    attempt: stop a program
    texts:
      - Timout while trying to stop service! # desktop-edge-win/ZitiUpdateService/UpdateService.cs, until 2.1
      - Timeout while trying to stop service! # desktop-edge-win/ZitiUpdateService/UpdateService.cs
      - Unexpected error when closing the %s! # desktop-edge-win/ZitiUpdateService/UpdateService.cs
    meaning: >-
      The monitor service wanted to stop the tunneler, to update it or because it hung. The tunneler did not end within 30 seconds. An
      update cannot go on until it does, and up to 2.1 the client then tries it again and again.
    causes:
      - cause: the tunneler hangs
        check: 'its own log has been silent for a while'
      - cause: it is still starting, or closing very many connections
        check: Get-Service ziti
    steps:
      - do: See whether the service still runs.
        command: Get-Service ziti
        machine: on the client (PowerShell)
      - do: If it hangs in `StopPending`, end its process. From 2.2 on the monitor does that itself.
        command: Stop-Process -Name ziti-edge-tunnel -Force
        machine: on the client (PowerShell as administrator)
        danger: All connections through it are cut.
      - do: Start it again.
        command: Start-Service ziti
        machine: on the client (PowerShell as administrator)

  - id: windows-update-not-loaded
    title: The update of the Windows client could not be loaded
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
    normal: While the machine has no network, as after it woke up.
    harmless:
      - {times: 3, in: 24h}
    meaning: The client works as before, in its old release. It tries the update again later.
    causes:
      - cause: the machine does not reach the address of the updates, or a proxy stands in between
        check: Test-NetConnection get.openziti.io -Port 443
      - cause: '`hash is not valid`, `hash invalid`: a virus scanner or proxy changed the file, or the release was published with a wrong sum'
    steps:
      - do: See whether the machine reaches the address of the updates.
        command: Test-NetConnection get.openziti.io -Port 443
        machine: on the client (PowerShell)
      - do: If the update is urgent, install it by hand.
        machine: on the client
        danger: An update restarts the tunneler and cuts its connections.

  - id: windows-update-not-installed
    title: The update of the Windows client was not installed
    category: clients
    severity: error
    program: edge-tunnel
    texts:
      - 'ZitiUpgradeSentinel completed exceptionally:' # desktop-edge-win/ZitiUpgradeSentinel/Program.cs
      - ZitiUpgradeSentinel timed out waiting for service restart # desktop-edge-win/ZitiUpgradeSentinel/Program.cs
      - Unexpected error during installation # desktop-edge-win/ZitiUpdateService/UpdateService.cs
      - 'StageInstallForRestart: unexpected error staging installer' # desktop-edge-win/ZitiUpdateService/UpdateService.cs
      - cannot start sentinel service. # desktop-edge-win/ZitiDesktopEdge.Client/Utility/UpgradeSentinel.cs
    meaning: >-
      An update was started, and within five minutes no new tunneler began to run. The old release goes on, and the window was closed.
    causes:
      - cause: the installer was refused or never started; the monitor service's log at that time says why
        check: ZitiUpdateService.log in `logs\ZitiMonitorService` of the program's folder
      - cause: the installer asks something, or waits for another installation
        check: Get-Process msiexec
    steps:
      - do: Read why in the monitor service's log of that time.
        command: Get-Content 'C:\Program Files (x86)\NetFoundry Inc\Ziti Desktop Edge\logs\ZitiMonitorService\ZitiUpdateService.log' -Tail 60
        machine: on the client (PowerShell)
      - do: Start the window again from the start menu; the tunneler works without it.
        machine: on the client
      - do: Install the new release by hand.
        machine: on the client
        danger: An update restarts the tunneler and cuts its connections.

  - id: windows-window-not-started
    title: The window of the Windows client was not started after an update
    category: clients
    severity: warning
    program: edge-tunnel
    texts:
      - cannot start the UI. too many directories to search??? Found # desktop-edge-win/ZitiUpgradeSentinel/Program.cs
    meaning: >-
      The update is installed and the tunneler works. Only the window was not opened, because there is more than one folder of the program,
      mostly one that an older release left.
    steps:
      - do: Start Ziti Desktop Edge from the start menu.
        machine: on the client
      - do: See which folder is the old one.
        command: Get-ChildItem 'C:\Program Files (x86)\NetFoundry*' -Recurse -Filter ZitiDesktopEdge.exe
        machine: on the client (PowerShell)
      - do: Remove the folder that has no ZitiDesktopEdge.exe, so that the next update opens the window again.
        machine: on the client

  - id: windows-monitor-away
    title: The monitor service of the Windows client does not run
    category: clients
    severity: warning
    program: edge-tunnel
    texts:
      - the monitor service appears offline. # desktop-edge-win/DesktopEdge/MainWindow.xaml.cs
    normal: In the first minutes after Windows started, for this service starts late.
    harmless:
      - {start: 3m}
    meaning: The window cannot start or stop the tunneler, and nobody watches or updates it. A running tunneler goes on.
    steps:
      - do: See whether it runs.
        command: Get-Service ziti-monitor
        machine: on the client (PowerShell)
      - do: Start it.
        command: Start-Service ziti-monitor
        machine: on the client (PowerShell as administrator)

  - id: windows-identity-not-added
    title: The Windows client could not add the identity
    category: clients
    severity: error
    program: edge-tunnel
    attempt: enrol a device
    texts:
      - 'JWT is invalid?' # desktop-edge-win/DesktopEdge/MainWindow.xaml.cs
      - {text: 'failed to enroll. %s', weak: true} # desktop-edge-win/ZitiDesktopEdge.Client/ServiceClient/DataClient.cs
    meaning: The enrolment file that was chosen is none, or the controller did not take it.
    causes:
      - cause: '`JWT is invalid`: the file is no enrolment token, or only a part of one'
      - cause: the token was used already, or has expired
        check: the log of the tunneler (the service) at that time
    steps:
      - do: Read the log of the tunneler at that time; it has the controller's answer.
        machine: on the client
      - do: Get a new enrolment file from whoever runs the network.

  - id: windows-address-not-reached
    title: The Windows client cannot join by this address
    category: clients
    severity: error
    program: edge-tunnel
    attempt: enrol a device
    texts:
      - 'TLS trust issue with URL:' # desktop-edge-win/DesktopEdge/Views/Controls/AddIdentityUrl.xaml.cs
      - 'Bunk URL or DNS resolution failed:' # desktop-edge-win/DesktopEdge/Views/Controls/AddIdentityUrl.xaml.cs
      - 'Could not connect to URL, status=' # desktop-edge-win/DesktopEdge/Views/Controls/AddIdentityUrl.xaml.cs
      - connecting to the url provided failed # desktop-edge-win/DesktopEdge/Views/Controls/AddIdentityUrl.xaml.cs
    meaning: Somebody gave the address of a controller to join its network, and the client could not ask that controller.
    causes:
      - cause: '`TLS trust issue`: Windows does not trust the certificate at this address. Joining by address needs one that Windows trusts'
      - cause: '`Bunk URL`: the address is misspelt, or its name is unknown to this machine'
      - cause: '`Could not connect`: nothing answers at this address and port'
    steps:
      - do: Open the address in a browser on the same machine. It says what is wrong with the name or the certificate.
        machine: on the client
      - do: Or join with an enrolment file, which needs no trusted certificate.
        machine: on the client

  - id: windows-settings-not-restored
    title: Identities were not brought back after a Windows upgrade
    category: clients
    severity: error
    program: edge-tunnel
    attempt: load an identity
    texts:
      - failed restoring backup files from # desktop-edge-win/ZitiUpdateService/utils/WindowsUpgradeBackup.cs
      - failed to copy backup file # desktop-edge-win/ZitiUpdateService/utils/WindowsUpgradeBackup.cs
    meaning: >-
      A large update of Windows moved the client's identities and settings into a folder of its own. The client could not copy them back, so
      it starts without them.
    steps:
      - do: See whether they are there. Windows deletes this folder after about ten days.
        command: Get-ChildItem C:\Windows.old\Windows\System32\config\systemprofile\AppData\Roaming\NetFoundry
        machine: on the client (PowerShell as administrator)
      - do: Copy what the client's folder does not have, and restart the tunneler.
        command: robocopy C:\Windows.old\Windows\System32\config\systemprofile\AppData\Roaming\NetFoundry C:\Windows\System32\config\systemprofile\AppData\Roaming\NetFoundry /XC /XN /XO; Restart-Service ziti
        machine: on the client (PowerShell as administrator)
        danger: The restart cuts all connections of this machine.

  - id: windows-bypass-route-not-renewed
    title: The tunneler cannot renew its own way to the controller or a router
    category: clients
    severity: warning
    program: edge-tunnel
    attempt: set up interception
    texts:
      - 'failed to create exclusion route[%s]: %s(%s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/windows/tun.c
      - 'failed to create exclusion route: %s(%s' # ziti-tunnel-sdk-c/programs/ziti-edge-tunnel/netif_driver/windows/tun.c
    normal: For some minutes after the machine changed its network.
    harmless:
      - {lasts: 30m}
    meaning: >-
      The tunneler sets routes to the controller and the routers that lead past itself, and could not renew one. As long as no service
      intercepts that address, nothing is lost. `The operation completed successfully` behind the number means nothing.
    causes:
      - cause: '`1168`: the route is gone, because the machine is on another network or another VPN has the default route'
        check: route print
    steps:
      - do: See which interface the default route uses, and whether another VPN program runs.
        command: Get-NetRoute -DestinationPrefix 0.0.0.0/0
        machine: on the client (PowerShell)
      - do: If it goes on and services are slow or unreachable, restart the tunneler. It sets the routes anew.
        command: Restart-Service ziti
        machine: on the client (PowerShell as administrator)
        danger: All connections through it are cut.
