import {
  attachmentsOf,
  attachXdp,
  descriptorsOf,
  setCloseOnExec,
  type Transport,
  type XdpAttachment,
  type XdpInterfaces,
  type XdpRefusal,
} from '@windrose/answering'
import { Capability, dropCapabilities, hasCapability, type Libc, loadLibc } from '@windrose/system'
import type { Logger } from 'pino'
import { startAgain } from '../process/start-again.ts'

/** What only attaching needs. */
const CAPABILITIES: readonly number[] = Object.values(Capability)
/** Carries the XdpInterfaces into the second run. */
const VARIABLE = 'WINDROSE_XDP_OPENED'

/**
 * Attaches to the interfaces, and gives up the capabilities for that.
 *
 * A capability belongs to a thread, and Node.js has started several that run no code of ours. So the only way to take it from all
 * is to start the program again. If `mayStartAgain`, this therefore returns in the second run, with what the first has opened.
 */
export async function openXdp(
  names: readonly string[],
  sockets: Transport,
  { log, mayStartAgain }: { readonly log: Logger; readonly mayStartAgain: boolean },
): Promise<XdpInterfaces> {
  const refuse = (name: string): XdpRefusal => ({
    name,
    problem: `it does not work with node:dgram (${sockets.describe().reason})`,
  })
  const libc = sockets.libc ?? (await loadLibc())
  if ('problem' in libc) return names.map(refuse)
  const passed = takePassed(libc)
  const interfaces = [...(passed ?? [])]
  for (const name of passed === undefined ? names : []) {
    interfaces.push(sockets.libc === undefined ? refuse(name) : await attachXdp(libc, name))
  }
  if (!mayStartAgain || !hasGrant(libc, names.length > 0)) return interfaces
  if (passed === undefined && dropCapabilities(libc, CAPABILITIES)) {
    const fds = attachmentsOf(interfaces).flatMap(descriptorsOf)
    startAgain(libc, { fds, variables: { [VARIABLE]: JSON.stringify(interfaces) } })
  }
  const message =
    'cannot give up the capabilities for AF_XDP; run as another user than root, and allow capset and execve'
  log.warn({ component: 'server', event: 'capabilities_kept' }, message)
  return interfaces
}

/** What the first run has opened; undefined in the first run. */
function takePassed(libc: Libc): XdpInterfaces | undefined {
  const passed = process.env[VARIABLE]
  if (passed === undefined) return undefined
  delete process.env[VARIABLE]
  const interfaces: XdpInterfaces = JSON.parse(passed)
  setCloseOnExec(libc, attachmentsOf(interfaces).flatMap(descriptorsOf), true)
  return interfaces
}

/** Whether the process has capabilities for the sake of AF_XDP. They may have been granted before it is turned on. */
function hasGrant(libc: Libc, isWanted: boolean): boolean {
  if (isWanted) return CAPABILITIES.some((capability) => hasCapability(libc, capability))
  return process.getuid?.() !== 0 && hasCapability(libc, Capability.bpf)
}

/** Prefers what a predecessor has attached, which this process could not attach again. Closes what is not wanted. */
export function inheritXdp(libc: Libc, own: XdpInterfaces, inherited: readonly XdpAttachment[]): XdpInterfaces {
  const interfaces = own.map(
    (opened) => ('problem' in opened ? inherited.find(({ name }) => name === opened.name) : opened) ?? opened,
  )
  for (const fd of inherited.filter((attachment) => !interfaces.includes(attachment)).flatMap(descriptorsOf))
    libc.close(fd)
  return interfaces
}
