import { KINDS } from '@windrose/api'
import type { Server } from '@windrose/core'
import { type Name, readName } from '@windrose/dns'
import { resolverAddresses } from '@windrose/dns-client'
import type { FoundProblem } from '@windrose/fleet'
import { entryKeysOf, ownDs } from '@windrose/snapshot'
import type { Cancel } from '@windrose/system'
import { AnsweredServers } from './answered-servers.ts'
import { TrustChains } from './chains.ts'
import { checkDelegation, createResolvers, type DelegationOptions } from './check-delegation.ts'
import { breaksChain, checkDs } from './check-ds.ts'
import type { DelegatedZone, DelegationFinding } from './delegated-zone.ts'
import { DelegationStates } from './delegation-states.ts'
import { isFoundAtParent } from './find-zone.ts'
import { type KeylessZone, KeylessZones } from './keyless-zones.ts'
import type { Delegation } from './read-delegation.ts'
import { type DelegationState, readDelegationState } from './read-delegation-state.ts'

/**
 * Compares each zone with what its parent has: all of it at the interval `server.check_delegation`, or else only the DS records at
 * the interval `server.check_ds`. If both are off, no query is sent. The findings are listed as problems while they last.
 * A zone whose delegation is gone, or whose chain of trust is broken, is `zone_unresolvable`. `KeylessZones` decides who
 * answers for a zone whose keys this server lacks.
 *
 * If no key asks for the check, a zone may be private, or still be with another provider. Its parent is then asked only once the
 * resolvers find the zone there, and nothing is reported until the delegation has once been sound.
 */
export function startDelegation(server: Server): void {
  const { host, served, fleet } = server
  const refused = server.loader.keylessZones
  let cancel: Cancel | undefined
  let followed: { readonly schedule: string; readonly keys: string } | undefined
  let known: Findings = new Map()
  const brokenAtStart = findBrokenAtStart(server)
  const standings = new DelegationStates(server, brokenAtStart)
  const chains = new TrustChains(server)
  const answered = new AnsweredServers(server)
  const keyless = new KeylessZones(server, refused)
  let lacking: ReadonlyMap<string, KeylessZone> = new Map()
  const reportProblems = (): void => fleet.problems.set('zone_unresolvable', standings.listProblems(refused.current))
  refused.follow(reportProblems)

  function reportStandings(
    found?: ReadonlyMap<string, DelegationState>,
    ds?: ReadonlyMap<string, Delegation['ds']>,
  ): void {
    const { zones, server: settings } = served.current.compiled.configuration
    const isOn = (settings.checkDelegationMs ?? settings.checkDsMs) !== undefined
    const apexes = isOn ? zones.map(({ apex }) => apex) : []
    standings.update(apexes, found)
    chains.update(apexes, ds)
    answered.keep(apexes)
    const broken = apexes.filter((apex) => standings.of(apex) === 'broken')
    lacking = findKeyless(server, broken, (apex) => ds?.get(apex) ?? lacking.get(apex)?.ds ?? chains.lastDs(apex))
    keyless.update(lacking)
    reportProblems()
  }

  function checkAfter(ms: number, everyMs: number): void {
    cancel?.()
    const own = host.clock.after(ms, async () => {
      const { findings, failures, seen, seenDs } = await checkZones(
        server,
        { known, standings, answered },
        () => cancel === own,
      )
      // A change of the configuration has ended this check meanwhile.
      if (cancel !== own) return
      known = findings
      reportStandings(seen, seenDs)
      const problems = [...[...findings.values()].flat(), ...failures]
      // A new fleet answers before its parent delegates to it. That is worth no ticket, and its end should show soon.
      const isNew = seen.size > 0 && !zonesOf(server).some(([apex]) => standings.wasDelegated(apex))
      fleet.problems.set(
        'delegation',
        problems.map((problem) => ({ ...problem, isDormant: isNew })),
      )
      // A ticket must not come from an old result. It is sent soon after its problem begins, or after the page that hides it ends.
      const isTicketAhead = fleet.problems.all.some(
        ({ kind, since }) =>
          kind === 'name_servers_unreachable' ||
          (kind === 'delegation' && Math.abs(fleet.clock.timeMs() - since) < SENT_MS),
      )
      const soonMs = isNew ? FIRST_MS : isTicketAhead ? AGAIN_MS : everyMs
      checkAfter(problems.length > 0 ? soonMs : everyMs, everyMs)
    })
    cancel = own
  }

  function applyConfiguration(): void {
    reportStandings()
    const { checkDelegationMs, checkDsMs, impliedChecks } = served.current.compiled.configuration.server
    const before = followed
    const everyMs = checkDelegationMs ?? checkDsMs
    followed = {
      schedule: `${checkDelegationMs} ${checkDsMs} ${impliedChecks.delegation}`,
      keys: everyMs === undefined ? '' : formatKeys(server),
    }
    if (followed.schedule === before?.schedule && followed.keys === before.keys) return
    // The DS records may have been replaced while this server was stopped, and its page should then end soon.
    const isUrgent = checkDelegationMs === undefined || (before === undefined && brokenAtStart.size > 0)
    if (everyMs !== undefined) checkAfter(isUrgent ? DS_FIRST_MS : FIRST_MS, everyMs)
    else {
      cancel?.()
      cancel = undefined
      fleet.problems.set('delegation', [])
    }
  }

  served.followFiles(applyConfiguration)
  applyConfiguration()
}

/** The wait before the first check. By then, all servers of a fleet that starts or changes together answer alike. */
const FIRST_MS = 60_000
/** The wait before the first check of DS records alone. No other server is asked, so nothing has to settle. */
const DS_FIRST_MS = 2000
/** The wait between two checks while a ticket may be sent. */
const AGAIN_MS = 10_000
/** By then a ticket has been sent, even if the first server has failed to send it. */
const SENT_MS = 2 * KINDS.delegation.delayMs

function zonesOf({ served }: Server): readonly (readonly [name: string, zone: DelegatedZone])[] {
  const { zones, keys, copies, configuration } = served.current.compiled
  const copied = new Set(configuration.health.stores.length === 0 ? copies.map(({ apex }) => apex) : [])
  return configuration.zones.map(({ apex }, i) => [
    apex,
    { apex: readName(apex) as Name, zones, signer: keys?.signers[i], hasOwnSerials: copied.has(apex.toLowerCase()) },
  ])
}

/** Those `broken` zones that lack their keys now. A zone without the setting `dnssec` is unsigned on purpose. */
function findKeyless(
  server: Server,
  broken: readonly string[],
  findDs: (apex: string) => Delegation['ds'] | undefined,
): ReadonlyMap<string, KeylessZone> {
  if (broken.length === 0) return new Map()
  const { zones } = server.served.current.compiled.configuration
  const suspects = new Set(broken)
  return new Map(
    zonesOf(server).flatMap(([apex, zone], i) => {
      const ds = (suspects.has(apex) && zones[i]!.hasDnssec && findDs(apex)) || []
      return breaksChain(ds, zone) ? [[apex, { zone, ds }] as const] : []
    }),
  )
}

function findBrokenAtStart({ served }: Server): ReadonlySet<string> {
  const { configuration, kept } = served.current.compiled
  return new Set(
    configuration.zones.flatMap(({ apex }) => (kept.heldKeys?.get(apex.toLowerCase())?.keys.length === 0 ? apex : [])),
  )
}

/** Changes whenever the DS records must be compared again. */
function formatKeys(server: Server): string {
  if (server.served.current.compiled.keys === undefined) return ''
  const signed = zonesOf(server).filter(([, { signer }]) => signer !== undefined)
  return JSON.stringify(
    signed.map(([name, { zones, apex, signer }]) => [name, entryKeysOf(zones, apex, signer), ownDs(zones, apex)]),
  )
}

/** By apex: the findings of the last check that was possible. */
type Findings = ReadonlyMap<string, readonly FoundProblem[]>

/** What the earlier checks have found. */
interface Memory {
  readonly known: Findings
  readonly standings: DelegationStates
  readonly answered: AnsweredServers
}

/** Asks about no further zone once `isWanted` returns false. */
async function checkZones(
  server: Server,
  { known, standings, answered }: Memory,
  isWanted: () => boolean,
): Promise<{
  readonly findings: Findings
  readonly failures: readonly FoundProblem[]
  readonly seen: ReadonlyMap<string, DelegationState>
  readonly seenDs: ReadonlyMap<string, Delegation['ds']>
}> {
  const { host, served } = server
  const { resolvers, checkDelegationMs, impliedChecks } = served.current.compiled.configuration.server
  const options = { host, resolvers: resolverAddresses(host.dns, resolvers) }
  const isImplied = impliedChecks.delegation
  const found = new Map<string, readonly FoundProblem[]>()
  const failures: FoundProblem[] = []
  const seen = new Map<string, DelegationState>()
  const seenDs = new Map<string, Delegation['ds']>()
  async function checkZone(apex: string, zone: DelegatedZone): Promise<void> {
    const hasOwnParent = ownDs(zone.zones, zone.apex) !== undefined
    // The whole check would ask a parent that is served here at its public address, which this server may not reach.
    const isWhole = checkDelegationMs !== undefined && !(isImplied && hasOwnParent)
    const isUnproven = isImplied && !standings.wasDelegated(apex)
    if (isUnproven && !hasOwnParent && !(await isFoundAtParent(zone.apex, createResolvers(options)))) return
    const sifting: DelegationOptions = { ...options, sift: (states) => answered.sift(apex, states) }
    try {
      const { ds, delegation, standing } = await readParent(apex, zone, options, standings)
      if (isUnproven && standing !== 'sound') return
      if (standing !== undefined) {
        // While this server sends SERVFAIL, only the other name servers show keys, as after a move to another provider.
        const isLeft = standing === 'elsewhere' && server.loader.keylessZones.current.includes(apex)
        seen.set(apex, isLeft ? 'broken' : standing)
        seenDs.set(apex, ds)
      }
      const findings = isWhole
        ? (await checkDelegation(zone, isImplied ? sifting : options, delegation)).findings
        : checkChain(ds, zone, options)
      found.set(
        apex,
        findings.map(({ level, message, hint }) => ({
          level,
          // The details after the colon, such as serials, may change from check to check. That must not postpone the ticket.
          subject:
            known.get(apex)?.find(({ subject }) => subject.startsWith(`${message.split(': ')[0]}: `))?.subject ??
            message,
          about: { zones: [apex] },
          message: `${message}: ${hint}`,
        })),
      )
    } catch (error) {
      if (isUnproven) return
      found.set(apex, known.get(apex) ?? [])
      const message = `cannot check the ${isWhole ? 'delegation' : 'DS record'} of ${apex}: ${(error as Error).message}`
      // A private zone has no parent to ask, and is seldom signed.
      if (isWhole || zone.signer !== undefined)
        failures.push({ level: 'warn', subject: apex, about: { zones: [apex] }, message })
    }
  }
  // One silent server of a parent costs each zone a second.
  const waiting = zonesOf(server).entries()
  await Promise.all(
    Array.from({ length: AT_ONCE }, async () => {
      for (const [i, [apex, zone]] of waiting) {
        if (isImplied && i >= AT_ONCE) await new Promise<void>((resolve) => host.clock.after(PAUSE_MS, resolve))
        if (!isWanted()) return
        await checkZone(apex, zone)
      }
    }),
  )
  return { findings: found, failures, seen, seenDs }
}

const AT_ONCE = 8
/** A check that nobody has asked for takes at most two zones a second, however many there are. */
const PAUSE_MS = AT_ONCE * 500

/** A parent that is served here is not asked. Resolvers see its DS records only if a zone above is delegated. */
async function readParent(
  apex: string,
  zone: DelegatedZone,
  options: DelegationOptions,
  standings: DelegationStates,
): Promise<{
  readonly ds: Delegation['ds']
  readonly delegation?: Delegation
  readonly standing: DelegationState | undefined
}> {
  const ds = ownDs(zone.zones, zone.apex)
  if (ds !== undefined) {
    const isReached = apex.split('.').some((_, i, labels) => standings.wasDelegated(labels.slice(i).join('.')))
    if (!isReached) return { ds, standing: undefined }
    return { ds, standing: breaksChain(ds, zone) ? 'broken' : 'sound' }
  }
  const found = await readDelegationState(zone, standings.of(apex), options)
  return { ds: found.delegation.ds, ...found }
}

/** Only what breaks the chain of trust: a zone is signed for a while before its parent gets the DS record. */
function checkChain(
  ds: Delegation['ds'],
  zone: DelegatedZone,
  options: DelegationOptions,
): readonly DelegationFinding[] {
  return checkDs(ds, zone, options.host.clock.wallMs() / 1000).filter(({ level }) => level === 'error')
}
