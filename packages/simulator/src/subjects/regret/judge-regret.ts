import { type ArrivedNotice, namesService, noticesOf } from '../../evidence/notice.ts'
import { siteOf } from '../../layout.ts'
import { brokenBy } from '../../ruling.ts'
import { askNetworks } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import { type Crowd, SURGE_AT } from '../gray/crowd.ts'
import type { InitService } from '../gray/init-fleet.ts'

/**
 * Judges that moves do not cost more than they save (C13), by what fails for the users of one service and what people are told. It knows
 * nothing of scores or comparisons.
 */
export class RegretJudge {
  readonly crowd: Crowd
  /** The moves and the pages that came when their fault had ended. */
  readonly lateMoves: string[] = []
  readonly latePages: string[] = []
  /** The longest time for which the servers have given a resolver different answers. */
  splitMs = 0
  readonly #service: InitService
  #agreedAt = SURGE_AT
  #notices = 0

  constructor(service: InitService, crowd: Crowd) {
    this.#service = service
    this.crowd = crowd
  }

  readonly observe = (world: World): void => {
    const { now } = world.timeline
    const { name, pools } = this.#service
    if (now < SURGE_AT) return
    const hasEnded = (address: string): boolean => now - (this.crowd.failedAt.get(address) ?? 0) > LATE_MS
    const notices = world.outside.notices.length > this.#notices ? noticesOf(world).slice(this.#notices) : []
    this.#notices += notices.length
    if (this.#mayFlap(world)) return
    for (const notice of notices)
      if (isNewsOf(notice, name) && pools.flat().every(hasEnded))
        this.latePages.push(`${notice.from.name} sends "${notice.text}", although all faults have ended`)
    for (const [address, at] of this.crowd.leftAt)
      if (at === now && hasEnded(address)) this.lateMoves.push(`clients of ${name} leave ${address}, which works`)
    if (now % COMPARE_MS === 0 && this.#doAgree(world)) this.#agreedAt = now
    this.splitMs = Math.max(this.splitMs, now - this.#agreedAt)
  }

  /** `regretMax` is the seconds that the users may lose beyond those of a fixed answer. */
  rule(world: World, regretMax: number): void {
    if (this.#mayFlap(world)) return void world.rule('C13', 'EC3')
    const { name } = this.#service
    const { steered, fixed } = this.crowd.secondsLost
    const loss = `users of ${name} have lost ${steered.toFixed()} s, and ${fixed.toFixed()} s with a fixed answer`
    world.rule('C13', brokenBy(steered > fixed + regretMax && loss))
    world.rule('C13 late', brokenBy(this.lateMoves[0] ?? this.latePages[0]))
    world.rule('C13 agree', brokenBy(this.splitMs > SPLIT_MS && `the servers keep answering ${name} differently`))
  }

  /** Several failures in a row are a fall, after which a pool may flap. */
  #mayFlap({ calledDown, layout }: World): boolean {
    const { name, pools } = this.#service
    return pools.flat().some((address) => calledDown.has(`${name}/${siteOf(layout, address)}/${address}`))
  }

  #doAgree(world: World): boolean {
    const answers = world.servers.map((server) => askNetworks(world, server, this.#service.name).join(' '))
    return new Set(answers.filter((answer) => answer !== '')).size <= 1
  }
}

/** The page of a site also repeats the harms of its other services. */
function isNewsOf(notice: ArrivedNotice, name: string): boolean {
  if (notice.status !== 'down') return false
  return notice.harms.length === 0
    ? namesService(notice, name)
    : notice.harms.some(({ service, isNew }) => isNew && service === name)
}

const LATE_MS = 60_000
const COMPARE_MS = 2000
const SPLIT_MS = 12_000
