# Known bugs in Ziti Desktop Edge for Windows. See "Known bugs" in docs/rules.md.
version: 1

signatures:
  - id: defect-desktop-edge-win-1029
    title: Desktop Edge for Windows UI crashes when opening logs
    category: defects
    severity: critical
    program: desktop-win
    frames:
      - ZitiDesktopEdge.MainMenu.OpenLogFile
    bug: {issue: openziti/desktop-edge-win#1029, fixed: [2.11.2.6], conclusive: false}
    meaning: The UI's log directory is missing. The tunnel keeps running.
    steps:
      - repair: Restart the `ziti-monitor` service to create the directory.

  - id: defect-desktop-edge-win-823
    title: Desktop Edge for Windows UI crashes on fast scrolling
    category: defects
    severity: critical
    program: desktop-win
    frames:
      - Lada.Windows.Input.MouseWheelController.MouseHorizontalWheelHook
    panic: System.OverflowException
    bug: {issue: openziti/desktop-edge-win#823, fixed: [2.10.6.0]}
    meaning: Scrolling quickly through the identity list throws `System.OverflowException`. The tunnel keeps running.
    steps:
      - repair: Reopen the UI.

  - id: defect-desktop-edge-win-852
    title: Enrollment fails with the Windows key store
    category: defects
    severity: error
    program: desktop-win
    texts:
      - unsupported EC key size[2048]
      - ']: The parameter is incorrect'
      - ']: Keyset does not exist'
    bug: {issue: openziti/desktop-edge-win#852, fixed: [2.7.1.7], conclusive: false}
    meaning: Some Windows hosts cannot hold the identity's key in the key store, so the identity cannot be added.
    steps:
      - repair: Add the identity without the key store, an option in Desktop Edge 2.6.0 to 2.7.1.6.

  - id: defect-desktop-edge-win-821
    title: Windows identity with a TPM-backed key cannot connect
    category: defects
    severity: error
    program: desktop-win
    texts:
      - 'TPM 2.0: Structure is wrong size'
    bug: {issue: openziti/desktop-edge-win#821, fixed: [2.7.1.7], conclusive: false}
    meaning: >-
      The TPM fails to sign with the key, so every controller connection fails. Fixed versions no longer store keys
      there, but existing identities stay broken.
    steps:
      - repair: Forget the identity, then re-enroll it with a new JWT and without the key store.
        warning: forgetting the identity deletes its credentials. Get the new JWT first.
        risky: true
        for: any

  - id: defect-desktop-edge-win-846
    title: Desktop Edge for Windows UI crashes after a failed enrollment
    category: defects
    severity: critical
    program: desktop-win
    frames:
      - ZitiDesktopEdge.MainWindow.BlurbAction
    panic: System.ComponentModel.Win32Exception
    bug: {issue: openziti/desktop-edge-win#846, fixed: [2.7.1.6]}
    meaning: Clicking the text of the error notification triggers the crash. The tunnel keeps running.
    steps:
      - repair: Reopen the UI.
      - investigate: Find the enrollment error in the service log.
