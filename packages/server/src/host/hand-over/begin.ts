import { once } from 'node:events'
import { closeSync } from 'node:fs'
import { connect } from 'node:net'
import { formatListenAddress, HeldSockets, isMissing, type Transport } from '@windrose/answering'
import type { SocketAddress } from '@windrose/ip'
import { StartRefused } from '@windrose/snapshot'
import { loadLibc } from '@windrose/system'
import { findSupervisor, inheritedSockets } from '../process/supervisor.ts'
import { handOverPath } from './messages.ts'
import { findPredecessor, type PredecessorServer } from './take-over.ts'

/** What a new process starts from. */
interface Beginning {
  readonly held: HeldSockets
  /** The running server, which keeps answering until this one does. */
  readonly predecessor: PredecessorServer | undefined
  /** How long addresses may still be in use, because systemd is closing sockets. */
  readonly patienceMs: number
}

/**
 * Finds the listening sockets for a start: from the running server at a takeover, or from systemd. `wanted` are the addresses of the
 * configuration. Only the batched transport can use these sockets; node:dgram binds its own. Throws a StartRefused.
 */
export async function findBeginning(
  stateDir: string,
  takeover: boolean,
  wanted: readonly SocketAddress[],
  transport: Transport,
): Promise<Beginning> {
  const inherited = inheritedSockets()
  if (inherited.length === 0 && !takeover) {
    return { held: new HeldSockets(transport.libc), predecessor: undefined, patienceMs: 0 }
  }
  const libc = await loadLibc()
  if ('problem' in libc) throw new StartRefused(`cannot use the sockets of another process: ${libc.problem}`)
  const predecessor = takeover ? await findPredecessor(libc, stateDir) : undefined
  const held = new HeldSockets(libc, predecessor?.fds ?? inherited)
  const canInherit = transport.libc !== undefined
  if (predecessor !== undefined) {
    if (!canInherit) {
      refuse(predecessor, `changing the UDP transport to node:dgram (${transport.describe().reason}) ${NEEDS_RESTART}`)
    }
    refuseOverlap(predecessor, held, wanted)
    await refuseLoss(predecessor, held, wanted)
  }
  // Sockets for earlier addresses, such as 0.0.0.0:53, would stand in the way of the present ones.
  const isChanged = predecessor === undefined && held.closeExcept(canInherit ? wanted : [])
  if (isChanged) (await findSupervisor()).forgetSockets()
  return { held: canInherit ? held : new HeldSockets(), predecessor, patienceMs: isChanged ? CLOSING_MS : 0 }
}

/**
 * Throws a StartRefused if a server listens in the state directory. It may be in another container, where its pid in the lock means
 * nothing to this process.
 */
export async function refuseSecond(stateDir: string): Promise<void> {
  let path: string
  try {
    path = handOverPath(stateDir)
  } catch {
    return
  }
  const socket = connect(path)
  try {
    await once(socket, 'connect')
  } catch {
    return
  } finally {
    socket.destroy()
    closeSync(Number(path.split('/')[4]))
  }
  throw new StartRefused(`another windrose uses state_dir ${stateDir}; stop it, or set a different state_dir`)
}

const CLOSING_MS = 5000
const NEEDS_RESTART = 'needs a restart, such as "systemctl restart windrose"'

/** Both processes listen during a takeover, which the kernel refuses for 0.0.0.0 beside another address with the same port. */
function refuseOverlap(predecessor: PredecessorServer, held: HeldSockets, wanted: readonly SocketAddress[]): void {
  for (const address of wanted) {
    const old = held.inTheWayOf(address)
    if (old === undefined) continue
    const change = `from ${formatListenAddress(old)} to ${formatListenAddress(address)}`
    refuse(predecessor, `changing the address ${change} ${NEEDS_RESTART}`)
  }
}

/** A mistyped address must not replace one that works. */
async function refuseLoss(
  predecessor: PredecessorServer,
  held: HeldSockets,
  wanted: readonly SocketAddress[],
): Promise<void> {
  for (const address of wanted) {
    if (held.has(address) || !(await isMissing(address))) continue
    for (const old of held.except(wanted)) {
      if (await isMissing(old)) continue
      const change = `from ${formatListenAddress(old)} to ${formatListenAddress(address)}`
      refuse(predecessor, `changing the address ${change}, which this machine does not have, ${NEEDS_RESTART}`)
    }
  }
}

function refuse(predecessor: PredecessorServer, problem: string): never {
  predecessor.refuse(problem)
  throw new StartRefused(`cannot take over from the running server: ${problem}`)
}
