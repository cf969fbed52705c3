import { earlierOf, elapsedMs, type LivedTime, LONG_AGO } from '@windrose/system'
import type { Harm } from './harms.ts'

interface Told {
  /** Whether a notice has named it, and it has not been over since. */
  isKnown: boolean
  /** How often a notice has had it as news, and when last. */
  times: number
  toldAt: LivedTime
  isPresent: boolean
  presentAt: LivedTime
  presentSince: LivedTime
  /** When it was last in an open alert. */
  openAt: LivedTime
  /** When it was last present while the receiver knew it from an open alert. */
  coveredAt?: LivedTime
  /** For how long it has been news. Short spells add up, so that the next server gets its turn for these too. */
  waitedMs: number
}

/**
 * Tracks the difference between the failures that this server sees, and those that one receiver was told of by any server. A failure that
 * returns is news again. From its third time on it flaps, and is news once in FLAPPING_MS.
 */
export class ToldHarms {
  news: readonly Harm[] = []
  readonly #byKey = new Map<string, Told>()
  #seenAt: LivedTime | undefined

  /** For how long the oldest of some `news` has waited. */
  waitedMsOf(news: readonly Harm[]): number {
    return news.reduce((most, { key }) => Math.max(most, this.#byKey.get(key)!.waitedMs), 0)
  }

  get isEmpty(): boolean {
    return this.#byKey.size === 0
  }

  /** Whether the receiver was told that something flaps, and that has not calmed down yet. */
  get hasFlapping(): boolean {
    return this.#byKey.values().some(({ times }) => times >= FLAPPING_TIMES)
  }

  /** The keys of the harms that are present, or that flap. */
  get lasting(): readonly string[] {
    return [...this.#byKey].flatMap(([key, { isPresent, times }]) => (isPresent || times >= FLAPPING_TIMES ? key : []))
  }

  /** Whether the next notice calls a harm flapping. */
  isFlapping({ key }: Harm): boolean {
    const told = this.#byKey.get(key)
    return told !== undefined && told.times + Number(!told.isKnown) >= FLAPPING_TIMES
  }

  /** Whether a notice has named a harm, which has not been over since. */
  isKnown(key: string): boolean {
    return this.#byKey.get(key)?.isKnown === true
  }

  /** Since when a harm that is present has been so without a break. */
  presentSince(key: string): LivedTime {
    return this.#byKey.get(key)!.presentSince
  }

  /** Whether a harm that a notice has named is not over, or flaps. */
  lasts(key: string): boolean {
    const told = this.#byKey.get(key)
    return told !== undefined && (told.isKnown || told.times >= FLAPPING_TIMES)
  }

  /** Whether the open alert has a harm that this server sees, or saw a moment ago. Another alert need not repeat it. */
  covers(key: string, now: LivedTime, isAverage = false): boolean {
    const told = this.#byKey.get(key)
    if (told === undefined) return false
    const flappedAt = isAverage && told.times >= FLAPPING_TIMES ? earlierOf(told.openAt, told.presentAt) : undefined
    return elapsedMs(flappedAt ?? told.coveredAt ?? LONG_AGO, now) < (isAverage ? AVERAGE_MS : COVERED_MS)
  }

  /** Some server has sent a notice with these harms. */
  tell(keys: readonly string[], flapping: readonly string[], now: LivedTime): void {
    for (const told of keys.map((key) => this.#of(key, now)))
      if (!told.isKnown)
        Object.assign(told, { isKnown: true, times: told.times + 1, toldAt: now, presentAt: now, waitedMs: 0 })
    for (const told of flapping.map((key) => this.#of(key, now))) told.times = Math.max(told.times, FLAPPING_TIMES)
  }

  /** Some news needs no notice, because an open page stands for it. */
  share(keys: Pick<ReadonlySet<string>, 'has'>): void {
    for (const { key } of this.news)
      if (keys.has(key)) Object.assign(this.#byKey.get(key)!, { isKnown: true, waitedMs: 0 })
    this.news = this.news.filter(({ key }) => !keys.has(key))
  }

  /** The next notice calls some news flapping, however often it was told. */
  markReturned(key: string): void {
    const told = this.#byKey.get(key)!
    told.times = Math.max(told.times, FLAPPING_TIMES - 1)
  }

  /** No page stands for a harm any more, so it is news again if it lasts. */
  unshare(key: string): void {
    const told = this.#byKey.get(key)
    if (told !== undefined) told.isKnown = false
  }

  /**
   * `isOpen`: the last notice was no end. `isSettled`: this server has not just started or been cut off, so it would see what
   * another one has told. Without `canSend`, news does not age: else a repair would send outdated harm at once, as overdue.
   * `inAlerts` has the harms of the open alerts, if the receiver has one for each update. `shared` has those that share
   * an open page.
   */
  see(
    harms: readonly Harm[],
    now: LivedTime,
    { isOpen, isSettled, canSend }: Readonly<Record<'isOpen' | 'isSettled' | 'canSend', boolean>>,
    inAlerts?: ReadonlySet<string>,
    shared?: Pick<ReadonlySet<string>, 'has'>,
  ): void {
    const isInAlert = (key: string): boolean => (isOpen && (inAlerts?.has(key) ?? true)) || shared?.has(key) === true
    const present = harms.filter(({ isOver }) => !isOver)
    const keys = new Set(present.map(({ key }) => key))
    // The previous process may have seen the end of what it had told.
    const seen = this.#seenAt === undefined && keys.size > 0 ? harms : present
    for (const told of seen.map(({ key }) => this.#of(key, now)))
      if (!told.isPresent) Object.assign(told, { isPresent: true, presentSince: now })
    if (canSend) this.#ageNews(now)
    for (const [key, told] of this.#byKey) {
      const sight = { now, isSettled, isInAlert: isInAlert(key) }
      if (sight.isInAlert) told.openAt = now
      if (keys.has(key)) seePresent(told, sight)
      else seeAbsent(told, sight)
      if (hasCalmedDown(told, now)) this.#byKey.delete(key)
    }
    this.news = present.filter(({ key }) => isNews(this.#of(key, now), isInAlert(key), now))
    this.#seenAt = now
  }

  #ageNews(now: LivedTime): void {
    for (const told of this.news.map(({ key }) => this.#of(key, now)))
      if (!told.isKnown) told.waitedMs += elapsedMs(this.#seenAt!, now)
  }

  #of(key: string, now: LivedTime): Told {
    return this.#byKey.getOrInsert(key, {
      isKnown: false,
      times: 0,
      toldAt: now,
      isPresent: false,
      presentAt: now,
      presentSince: now,
      openAt: now,
      waitedMs: 0,
    })
  }
}

interface HarmState {
  readonly now: LivedTime
  readonly isSettled: boolean
  /** Whether the receiver has an open alert with this harm. */
  readonly isInAlert: boolean
}

function seePresent(told: Told, { now, isInAlert }: HarmState): void {
  told.presentAt = now
  if (isInAlert && told.isKnown) told.coveredAt = now
  // Another server has sent the end, perhaps of an incident that lacked this harm.
  if (elapsedMs(told.openAt, now) > AGREE_MS) told.isKnown = false
}

/** A harm that only another server has seen stays known for a moment, because this one may be about to see it. */
function seeAbsent(told: Told, { now, isSettled, isInAlert }: HarmState): void {
  const hasNotCome = isSettled && elapsedMs(told.presentAt, now) > AGREE_MS
  if (told.isPresent || !isInAlert || hasNotCome) told.isKnown = false
  told.isPresent = false
}

function hasCalmedDown({ isKnown, presentAt }: Told, now: LivedTime): boolean {
  return !isKnown && elapsedMs(presentAt, now) >= FLAPPING_MS
}

function isNews({ isKnown, times, toldAt }: Told, isInAlert: boolean, now: LivedTime): boolean {
  const isDamped = isInAlert && times >= FLAPPING_TIMES && elapsedMs(toldAt, now) < FLAPPING_MS
  return !isKnown && !isDamped
}

/** The alarm may see a recovery this much later than the verdicts. */
const COVERED_MS = 12_000
/** The same for a finding that `isAverage`. */
const AVERAGE_MS = 180_000
const FLAPPING_TIMES = 3
/** The time for which a failure that flaps is not reported again. */
export const FLAPPING_MS = 900_000
/** How much earlier another server may see a failure, or its end. */
export const AGREE_MS = 30_000
