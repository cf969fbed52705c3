import type { ProbeResult, ProbeTarget } from '@windrose/health'
import { isSpecialPurpose, readAddress } from '@windrose/ip'
import { ProbeAbort, type ProbeSignal } from './probes/probe-signal.ts'
import type { ProbeHooks } from './probes/probing.ts'
import type { DetailState } from './reported-detail.ts'

interface Surroundings {
  readonly vantage: string | undefined
  readonly targets: readonly ProbeTarget[]
  readonly details: ReadonlyMap<string, Pick<DetailState, 'latest' | 'times'>>
  readonly probe: (target: ProbeTarget, signal: ProbeSignal, hooks: ProbeHooks) => Promise<ProbeResult>
}

/**
 * The second part of the connectivity test. A firewall may block only the control servers, so a process whose query gets no answer
 * also probes a few endpoints. If another site responds, its network works.
 *
 * An endpoint responds if it accepts the connection or passes its check. A refusal may come from the firewall at this site.
 */
export class OtherSites {
  /** Resolves when all probes have ended. */
  readonly ended: Promise<unknown>
  readonly #signal = new ProbeAbort()
  /** The sites that have responded, and that of this process if its vantage names one. */
  readonly #reached = new Set<string>()

  /** Begins to probe. */
  constructor(surroundings: Surroundings) {
    const { vantage, targets, probe } = surroundings
    if (vantage !== undefined && targets.some(({ site }) => site === vantage)) this.#reached.add(vantage)
    const probes = [...chooseTargets(surroundings)].map(async ([site, target]) => {
      const onConnect = (): void => void this.#reached.add(site)
      const { outcome } = await probe(target, this.#signal, { onConnect })
      if (outcome === 'success') onConnect()
    })
    this.ended = Promise.all(probes)
  }

  /** A process with any other vantage may stand at one of the sites, so it needs two. */
  get haveResponded(): boolean {
    return this.#reached.size >= 2
  }

  stop(): void {
    this.#signal.abort()
  }
}

/** The targets that have responded last, each at another site. */
function chooseTargets({ vantage, targets, details }: Surroundings): ReadonlyMap<string, ProbeTarget> {
  // A private link says nothing about the Internet.
  const needsInternet = targets.some(isPublic)
  const latest = new Map<string, { readonly target: ProbeTarget; readonly at: number }>()
  for (const target of targets) {
    const { site } = target
    const known = details.get(target.id)
    if (site === undefined || site === vantage || known === undefined || known.latest.kind !== undefined) continue
    const at = Math.max(known.times.passedAt ?? 0, known.times.failedAt ?? 0)
    if (at >= (latest.get(site)?.at ?? 0) && isSuitable(target) && (!needsInternet || isPublic(target)))
      latest.set(site, { target, at })
  }
  const chosen = [...latest].sort(([, a], [, b]) => b.at - a.at).slice(0, SITES_MAX)
  return new Map(chosen.map(([site, { target }]) => [site, target]))
}

/**
 * Whether a target can show that the network works. A command, a host name or a `check_address` may never leave this site, and a check with
 * limits allows no extra probe.
 */
function isSuitable({ check, family, connectTo }: ProbeTarget): boolean {
  return (
    check.type !== 'command' && family !== 'name' && (connectTo ?? check.maxRate ?? check.maxConcurrent) === undefined
  )
}

function isPublic({ address, connectTo = address }: ProbeTarget): boolean {
  const parsed = readAddress(connectTo)
  return parsed !== undefined && !isSpecialPurpose(parsed)
}

const SITES_MAX = 3
