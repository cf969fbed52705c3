import { composeMessage, MESSAGE_OCTETS_MAX, type Message, parseMessage, queryMessage } from '@windrose/dns'
import { type Circle, type Decision, FEW, type Service, type Variant } from '@windrose/steering'
import { Exchange } from '../exchange.ts'
import { isInServedZone } from '../is-served.ts'
import { SILENCE } from '../respond.ts'
import { ambientFrom, Runtime } from '../runtime.ts'
import type { Snapshot } from '../snapshot.ts'
import { askOverTcp, type ExplainedQuestion } from './explain.ts'
import { Journal } from './journal.ts'

/** What steers the answer to a question, and for which clients. */
export interface Steering {
  readonly service: Service
  readonly clientClass: number
  readonly decision: Decision
  /** Index of this client's variant in the decision, if variants are picked by client. */
  readonly variant: number | undefined
}

/** A question as a resolver sends it. */
export interface ComposedQuestion extends ExplainedQuestion {
  readonly packet: Uint8Array
}

/** Composes a question once, so that several snapshots can be asked. */
export function composeQuestion(question: ExplainedQuestion): ComposedQuestion {
  return { ...question, packet: composeMessage(queryMessage(question)) }
}

/** What the answer to a question depends on. */
export interface AnswerSource {
  /**
   * A key of the decisions. Questions for the same name and type with equal keys have the same likely answers, except for the ECS scope.
   */
  readonly key: string
  /** The ECS scope; undefined if the question has no client subnet. */
  readonly scope: number | undefined
}

/** One possible answer to a question, and the share of queries that get it. */
export interface LikelyAnswer {
  readonly share: number
  readonly response: Message
}

/**
 * Asks a snapshot many questions to learn what it would answer, with chosen draws instead of random ones.
 *
 * Every response is made by `respond`. Not for the hot path: it allocates, and it caches decisions, so the verdicts of the
 * snapshot must not change meanwhile.
 */
export class DryRun {
  readonly #journal: Journal = new Journal()
  readonly #runtime: Runtime
  readonly #exchange: Exchange = new Exchange(new Uint8Array(0), new Uint8Array(MESSAGE_OCTETS_MAX))
  #draws: readonly number[] = []
  #drawn = 0

  constructor(snapshot: Snapshot) {
    const ambient = ambientFrom(() => this.#draws[this.#drawn++] ?? 0)
    this.#runtime = new Runtime({ ...ambient, journal: this.#journal }, snapshot)
  }

  /** The service that decides, if the name is steered or a static CNAME to a steered name; otherwise undefined. */
  steering(question: ComposedQuestion): Steering | undefined {
    this.#ask(question, [])
    const steered = this.#journal.names.find(({ kind }) => kind === 'steered' || kind === 'whoami')
    if (steered?.service === undefined || steered.decision === undefined) return undefined
    const { service, clientClass = 0, decision, picked } = steered
    return { service, clientClass, decision, variant: picked?.variant }
  }

  source(question: ComposedQuestion): AnswerSource {
    this.#ask(question, [])
    const { query, reply } = this.#exchange
    return { key: this.#resolverKey(question), scope: query.subnetLength === 0 ? undefined : reply.scope }
  }

  #resolverKey({ resolver }: ComposedQuestion): string {
    const { names, decisions } = this.#journal
    // The key needs the exact client here: whoami prints it, and a CNAME may lead to a name steered by other client classes.
    if (names.some(({ kind }) => kind === 'whoami') || decisions.some(({ decision }) => this.#leadsOn(decision))) {
      const { subnetFamily, subnetSource, subnetAddress } = this.#exchange.query
      return [subnetFamily, subnetSource, subnetAddress.join('.'), resolver.join('.')].join(' ')
    }
    return decisions.map((made) => [made.service.index, made.clientClass, made.picked?.variant].join(' ')).join(', ')
  }

  /** Whether an answer may be a CNAME to a name in our own zones. */
  #leadsOn({ variants }: Decision): boolean {
    const { zones } = this.#runtime.snapshot
    return variants.some(({ endpoints }) =>
      endpoints.some(({ kind, target }) => kind === 'name' && isInServedZone(zones, target)),
    )
  }

  /**
   * All possible answers to the question, with shares that sum to 1. Answers with the same records in another order are different
   * answers, except for the turns of a circle. Empty if the question does not fit into a message.
   */
  likelyAnswers(question: ComposedQuestion): LikelyAnswer[] {
    const answers: LikelyAnswer[] = []
    const explore = (draws: readonly number[], share: number): void => {
      const length = this.#ask(question, draws)
      const response = length === SILENCE ? undefined : parseMessage(this.#exchange.out.slice(0, length))
      if (response === undefined || 'malformed' in response) return
      // The first decision for which no draw is chosen yet.
      const drawn = this.#journal.decisions.filter(
        ({ decision: { variants, buckets } }) => variants.length > 1 && buckets === undefined,
      )[draws.length]
      if (drawn === undefined || (draws.length > 0 && isTooRare(share, drawn.decision))) {
        answers.push({ share, response })
        return
      }
      for (const option of listDraws(drawn.decision)) explore([...draws, option.draw], share * option.share)
    }
    explore([], 1)
    return answers
  }

  /**
   * Returns the length of the response. Afterwards the exchange holds the parsed query, and the journal states how the answer was
   * made.
   */
  #ask({ packet, resolver }: ComposedQuestion, draws: readonly number[]): number {
    this.#draws = draws
    this.#drawn = 0
    this.#journal.clear()
    return askOverTcp(this.#exchange, this.#runtime, packet, resolver)
  }
}

/** A draw for each answer, and the share of that answer. One turn of a circle stands for all. */
function listDraws({ variants }: Decision): readonly { readonly draw: number; readonly share: number }[] {
  const draws = new Map<Variant | Circle, { readonly draw: number; share: number }>()
  let sum = 0
  for (const variant of variants) {
    const key = variant.turn?.circle ?? variant
    // The middle of the variant's range of draws.
    draws.getOrInsertComputed(key, () => ({
      draw: Math.floor((sum + variant.share / 2) * DRAW_RANGE),
      share: 0,
    })).share += variant.share
    sum += variant.share
  }
  return [...draws.values()]
}

function isTooRare(share: number, { variants: { length } }: Decision): boolean {
  return share <= SHARE_MIN * (length > FEW ? length : 1)
}

/**
 * The smallest share that is explored. Every draw may open another one in a chain of services. Below this share, one answer stands for all
 * the rest.
 */
const SHARE_MIN = 2 ** -16

/** The number of possible draws, which are unsigned 32-bit numbers. */
const DRAW_RANGE = 2 ** 32
