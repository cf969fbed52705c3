import { formatFirst } from '@windrose/text'
import type { Alert } from '../alert.ts'
import { describeAlso } from '../compose-notice.ts'
import { type Harm, hasNoAddress } from '../harms.ts'
import type { SentNotice, SharedPage } from '../sent-notices.ts'
import type { Topic } from '../topic.ts'
import { causesErrors, listClaims, type NamedHarm } from './claims.ts'
import type { WeighedNews } from './weigh-news.ts'

/** The other failures that a notice to a receiver with `page_after` may mention beside its own news. */
export interface PageSharing {
  readonly weighed: WeighedNews | undefined
  /** The pools of its incident that await failback, as `service/site`. */
  readonly held: readonly string[]
  /** The harms that wait in other topics, and those that share an earlier page of this one. */
  readonly waiting: readonly Mention[]
  readonly shared: readonly Mention[]
  /** The pools that fail a share of their probes, as `service/site`. */
  readonly suspects: readonly string[]
}

/** Some harms of one topic. */
export interface Mention {
  readonly topic: Topic
  readonly alert: Alert
  readonly harms: readonly Harm[]
  readonly seenFrom: readonly string[]
}

interface Context {
  readonly update: number
  /** Epoch milliseconds. */
  readonly at: number
  readonly isTicket: boolean
  /** The previous notice of the same incident. */
  readonly first: SentNotice | undefined
  readonly titleOf: (site: string) => string
}

/** The remarks about other failures that a page carries, and what is recorded of them. */
export interface SharedNotice {
  /** The sentences for its news, and for the repetition of an alert with these harms. */
  readonly remarks: readonly string[]
  readonly remarksOf: (keys: ReadonlySet<string>) => readonly string[]
  /** What the ledger keeps. */
  readonly pages: readonly SharedPage[] | undefined
  /** The other alerts that it names. */
  readonly others: readonly Alert[]
}

/**
 * Composes what a page says about the failures that wait in other topics, which it then covers. A ticket wakes nobody, so it stands for
 * nothing else.
 */
export function composeShared(
  news: Omit<Mention, 'seenFrom'>,
  { held, waiting, shared, suspects }: PageSharing,
  { update, at, isTicket, first, titleOf }: Context,
): SharedNotice {
  const remarksOf = (keys: ReadonlySet<string>): readonly string[] => {
    const updates = new Set(
      first?.pages?.flatMap(({ update, own }) => (own.split(' ').some((key) => keys.has(key)) ? update : [])),
    )
    const own = shared.map((mention) => ({
      ...mention,
      harms: mention.harms.filter(({ key }) => updates.has(mention.topic.shared.pageOf(key)!.update)),
    }))
    return describeMentions(
      own.filter(({ harms }) => harms.length > 0),
      titleOf,
    )
  }
  const ofHeld = describePools('Clients do not return until you run windrose failback for', held)
  if (news.harms.length === 0 || isTicket) return { remarks: ofHeld, remarksOf, pages: first?.pages, others: [] }

  // A site that is only listed must itself say that clients have no address.
  const listed = new Set(worstFirst(waiting).slice(DESCRIBED))
  const namedOf = (mention: Mention): readonly Harm[] =>
    mention.harms.filter(({ kind }) => kind !== 'no_address' || !listed.has(mention))
  const named = [news, ...waiting.map((mention) => ({ ...mention, harms: namedOf(mention) }))].flatMap(
    ({ topic, alert, harms }) =>
      harms.map((harm): NamedHarm => ({ about: alert, harm, isFlapping: topic.harms.isFlapping(harm) })),
  )
  // Probes need minutes to confirm that a pool half works, each pool by chance.
  const failing = named.some(causesErrors) ? suspects : []
  const described = new Set(
    named.map(({ about, harm }) => (about.kind === 'site_down' ? `${harm.service}/${about.subject}` : harm.clients)),
  )
  const own = [...new Set(news.harms.map(({ key }) => key))].join(' ')
  return {
    remarks: [
      ...ofHeld,
      ...describeMentions(waiting, titleOf),
      ...describePools(
        'Some probes also fail for',
        failing.filter((pool) => !described.has(pool)),
      ),
    ],
    remarksOf,
    pages: [...(first?.pages ?? []), { update, at, own, claims: listClaims(named, failing).join(' ') }].slice(
      -PAGES_MAX,
    ),
    others: waiting.map(({ alert }) => alert),
  }
}

function worstFirst(mentions: readonly Mention[]): readonly Mention[] {
  const rankOf = ({ harms }: Mention): number => (hasNoAddress(harms) ? 0 : 1)
  return mentions.toSorted((a, b) => rankOf(a) - rankOf(b))
}

function describeMentions(all: readonly Mention[], titleOf: Context['titleOf']): readonly string[] {
  const mentions = worstFirst(all)
  const more = mentions.slice(DESCRIBED).map(({ alert }) => titleOf(alert.subject) || alert.kind)
  return [
    ...mentions.slice(0, DESCRIBED).map((mention) => describeAlso(mention, titleOf)),
    ...describePools('Also affected:', more),
  ]
}

function describePools(start: string, names: readonly string[]): readonly string[] {
  return names.length === 0 ? [] : [`${start} ${formatFirst(names, NAMED)}.`]
}

const DESCRIBED = 3
const NAMED = 10
/** What an older page has claimed gets a page of its own. */
const PAGES_MAX = 10
