# Identifies the OpenZiti program that wrote a line or a log.
#
# A line belongs to the program whose place appears first in the line's file, function or module path. Shared libraries
# are not listed, so their lines belong to the program of their log. A log belongs to the first program in this list
# that wrote any of its lines, because later entries are embedded in earlier ones.
#
#   name     identifies the program in rules
#   kind     what reports call it
#   process  its executable, by the name of its systemd unit; lines of different ones come from different nodes
#   places   path elements that identify its source code
#   unit     matches the names of other units and processes that run it, and such descriptions, spelled with dashes
#   version  captures its version from a message; Go programs log theirs in a field instead
#   names    words by which systemd, the kernel or Docker refer to it
- {name: controller,  kind: controller, process: ziti-controller, places: [controller, raft, run_controller], unit: '^(?:open)?ziti-?(?:controller?|ctrl)(?:-?\d*(?:@.*)?|-for-.*)$'}
- {name: router,      kind: router,     process: ziti-router, places: [router, run_router], unit: '^(?:open)?ziti-?(?:(?:edge-)?router|er)(?:-?\d*(?:@.*)?|-for-.*)$'}
- {name: tunnel,      kind: tunneler,   process: ziti-router, places: [tunnel]} # a router embeds it
- {name: edge-tunnel, kind: tunneler,   process: ziti-edge-tunnel, places: [ziti-edge-tunnel, tunnel-sdk, tunnel-cbs, ziti_tunnel_cbs, ZitiUpdateService, ZitiDesktopEdge], unit: '^(?:open)?ziti-(?:edge-tunne(?:l|ler)?|host)(?:-?\d*(?:@.*)?|-for-.*)$', version: 'Ziti Tunneler SDK \(v?([\w.-]+)'}
- {name: zrok,        kind: client,     places: [zrok, zrok2], unit: '^zrok2?(?:-(?:share|access|agent|controller|frontend).*)?$'}
- {name: sdk,         kind: client,     places: [sdk-golang], unit: '^(?:ziti-console|(?:ziti-)?browzer.*)$'}
- {name: sdk-c,       kind: client,     process: ziti-edge-tunnel, places: [ziti-sdk, ziti-sdk-c, ziti-sdk-c-src, ziti_ctrl, tlsuv, uv-mbed-src], version: 'Ziti C SDK version v?([1-9][\w.-]+) @'} # 1.0 and later; also used as a tunneler's version
- {name: cli,         kind: unknown,    places: [cmd], names: [ziti, zrok], unit: '^(?:open)?ziti(?:-(?:tunnel(?:er)?|quickstart))?(?:-?\d*(?:@.*)?|-for-.*)$'}
