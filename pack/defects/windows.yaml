version: 1

signatures:
  - id: defect-desktop-edge-win-1029
    title: User interface crashes when its logs are opened
    category: defects
    severity: critical
    program: desktop-win
    frames:
      - ZitiDesktopEdge.MainMenu.OpenLogFile
    defect: {issue: openziti/desktop-edge-win#1029, fixed: [2.11.2.6], sure: false}
    meaning: >-
      It happens when somebody opens the application logs from the menu while the directory of the user interface's logs
      is missing. The tunnel itself works.
    steps:
      - do: Restart the service ziti-monitor, which creates the directory.

  - id: defect-desktop-edge-win-823
    title: User interface crashes on quick scrolling
    category: defects
    severity: critical
    program: desktop-win
    frames:
      - Lada.Windows.Input.MouseWheelController.MouseHorizontalWheelHook
    panic: System.OverflowException
    defect: {issue: openziti/desktop-edge-win#823, fixed: [2.10.6.0]}
    meaning: It happens when somebody scrolls quickly through a long list of services. The tunnel itself works.
    steps:
      - do: Start the user interface again.

  - id: defect-desktop-edge-win-852
    title: Identity cannot be added on some Windows machines
    category: defects
    severity: error
    program: desktop-win
    texts:
      - unsupported EC key size[2048]
      - ']: The parameter is incorrect'
      - ']: Keyset does not exist'
    defect: {issue: openziti/desktop-edge-win#852, fixed: [2.7.1.7], sure: false}
    meaning: >-
      An identity is added with its key in the Windows key store, which does not work on every machine. The enrolment
      fails.
    steps:
      - do: Add it without the key store (the user interface offers that since 2.6.0)

  - id: defect-desktop-edge-win-821
    title: Identity with its key in the TPM cannot connect
    category: defects
    severity: error
    program: desktop-win
    texts:
      - 'TPM 2.0: Structure is wrong size'
    defect: {issue: openziti/desktop-edge-win#821, fixed: [2.7.1.7], sure: false}
    meaning: >-
      The key of an identity is in the machine's TPM, which cannot sign with it: no connection to the controller succeeds.
      Newer releases no longer put new keys there; identities enrolled before stay broken.
    steps:
      - do: Forget the identity and enrol it again with a new token, without the key store.

  - id: defect-desktop-edge-win-846
    title: User interface crashes after a failed enrolment
    category: defects
    severity: critical
    program: desktop-win
    frames:
      - ZitiDesktopEdge.MainWindow.BlurbAction
    panic: System.ComponentModel.Win32Exception
    defect: {issue: openziti/desktop-edge-win#846, fixed: [2.7.1.6]}
    meaning: It happens when adding an identity has failed and somebody closes the message. The tunnel itself works.
    steps:
      - do: Start the user interface again. The real error is in the service's log.
