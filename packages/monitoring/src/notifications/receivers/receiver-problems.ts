import { findServicesProblem, type NotifyTarget } from '@windrose/config'
import { NotificationRefused, type Server } from '@windrose/core'
import { fieldsOf } from '@windrose/fleet'
import { printableText } from '@windrose/text'
import { compareReceivers, outlineReceivers, type ReceiverOutline, readOutlines } from './compare-receivers.ts'
import { formatReceiver, NAME_LENGTH, type OnResult, receiverName } from './receivers.ts'

/** What is wrong, by the name of the receiver. */
type Faults = Map<string, string>

/** What a server shares about its receivers. */
interface Published {
  readonly faults: Faults
  readonly outlines: readonly ReceiverOutline[] | undefined
}

/**
 * Reports `receiver_unusable`: while a file or the program of a receiver cannot be used or it names an unknown service or team, and from a
 * failed notification until this server gets one through. Mostly one server sends all notifications, so each also reports what the others have
 * found. Receivers that only some servers have are the note `receivers_differ`.
 */
export function watchReceivers(server: Server): OnResult {
  const { host, served, fleet, lifecycle, log } = server
  const file = server.stateFile('receivers.json')
  const part = fleet.parts.share('receivers', {
    read: (body) => ({ faults: readFaults(body), outlines: readOutlines(fieldsOf(body)['outlines']) }),
  })
  const refusals = readFaults(file.load(log)?.['refusals'])
  const unusable: Faults = new Map()
  let own: Published = { faults: new Map(), outlines: undefined }
  const targets = (): readonly NotifyTarget[] => served.current.compiled.configuration.notify

  function listServers(): readonly (Published & { readonly id: string })[] {
    const others = fleet.peers.filter(({ kind, isAlive }) => kind === 'server' && isAlive)
    return [
      { id: server.id, ...own },
      ...others.flatMap(({ vantage, name, key }) => {
        const published = part.of(key)
        return published === undefined ? [] : { id: `${vantage}/${name}`, ...published }
      }),
    ]
  }

  function report(): void {
    const teams = new Map(
      targets().flatMap((target) => (target.team === undefined ? [] : [[receiverName(target), { team: target.team }]])),
    )
    fleet.problems.set(
      'receiver_unusable',
      listServers().flatMap(({ id, faults }) =>
        [...faults].map(([name, fault]) => ({
          level: 'warn',
          subject: `${id}/${name}`,
          about: { machine: id, ...teams.get(name) },
          message: `${id} cannot notify ${fault}`,
        })),
      ),
    )
  }

  function update(): void {
    const faults = targets().flatMap((target) => {
      const name = receiverName(target)
      const reason =
        unusable.get(name) ?? refusals.get(name) ?? findServicesProblem(target, served.current.compiled.configuration)
      return reason === undefined ? [] : [[name, `${formatReceiver(target, targets())}: ${reason}`] as const]
    })
    own = { faults: faultsOf(faults), outlines: outlineReceivers(targets()) }
    // The faults stand at the top level, by the names of their receivers.
    part.publish({ ...Object.fromEntries(own.faults), outlines: own.outlines })
    report()
  }

  function setRefusal(name: string, reason: string | undefined): void {
    if (refusals.get(name) === reason) return
    setFault(refusals, name, reason)
    // A state directory that cannot be written is a problem of its own.
    if (lifecycle.ownsState.current)
      file.save(() => ({ refusals: Object.fromEntries(refusals) })).catch(() => undefined)
  }

  async function checkFiles(): Promise<void> {
    for (const target of targets()) setFault(unusable, receiverName(target), await host.checkReceiver(target))
    if (lifecycle.stopping.aborted) return
    const names = targets().map(receiverName)
    for (const name of refusals.keys()) if (!names.includes(name)) setRefusal(name, undefined)
    update()
  }

  fleet.parts.beforeBeat(report)
  server.fleet.problems.watch('receivers_differ', () => compareReceivers(listServers()))
  served.followFiles(() => void checkFiles())
  host.clock.every(CHECK_MS, () => void checkFiles())
  update()
  void checkFiles()
  return (target, failure) => {
    // A server that is cut off learns nothing about its receivers.
    if (lifecycle.stopping.aborted || (failure !== undefined && fleet.prober.isCut)) return
    const reason = failure instanceof NotificationRefused ? failure.summary : failure?.message
    if (reason === undefined) unusable.delete(receiverName(target))
    setRefusal(receiverName(target), reason === undefined ? undefined : `the last notification failed: ${reason}`)
    update()
  }
}

function setFault(faults: Faults, name: string, fault: string | undefined): void {
  if (fault === undefined) faults.delete(name)
  else faults.set(name, fault)
}

/** Reads what another process has published or saved, and drops what is malformed or too much. */
export function readFaults(body: unknown): Faults {
  return faultsOf(Object.entries(fieldsOf(body)))
}

/** Keeps the order of the entries. An object would put the names first that have only digits. */
function faultsOf(entries: readonly (readonly [string, unknown])[]): Faults {
  const faults = entries.flatMap(([name, fault]) =>
    NAME.test(name) && typeof fault === 'string' ? [[name, printableText(fault, LENGTH_MAX)] as const] : [],
  )
  return new Map(faults.slice(0, FAULTS_MAX))
}

const NAME = new RegExp(`^[0-9a-f]{${NAME_LENGTH}}$`)
const CHECK_MS = 10_000
const FAULTS_MAX = 100
const LENGTH_MAX = 1000
