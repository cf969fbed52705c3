import { hash } from 'node:crypto'
import type { NotifyTarget, ReceiverUrl } from '@windrose/config'
import type { Server } from '@windrose/core'
import type { Message, OpenAlerts } from '../formats/format.ts'
import { formatOf } from '../formats/formats.ts'

/** Learns whether a receiver has accepted a notice. */
export type OnResult = (target: NotifyTarget, failure: Error | undefined) => void

interface SendOptions extends Partial<OpenAlerts> {
  /** What sets the notice apart from all others of its receiver. Without it, that is the id of its incident. */
  readonly event?: readonly unknown[] | undefined
  /** Gives up a mail. */
  readonly signal?: AbortSignal
}

/** Gets a notice to one receiver, in its format. */
export class Receivers {
  readonly #server: Pick<Server, 'host' | 'served' | 'fleet'>
  /** By receiver: its time minus that of the monotonic clock. */
  readonly #offsets = new Map<string, number>()
  readonly #onResult: OnResult | undefined

  constructor(server: Pick<Server, 'host' | 'served' | 'fleet'>, onResult?: OnResult) {
    this.#server = server
    this.#onResult = onResult
  }

  /** Rejects with the reason if the receiver does not accept the notice. */
  async send(target: NotifyTarget, notice: Message, options: SendOptions = {}): Promise<void> {
    const { host, fleet } = this.#server
    try {
      for (const body of this.#print(target, notice, options)) {
        const theirTime = await host.sendNotice(target, body, options.signal)
        if (theirTime !== undefined) this.#offsets.set(nameOf(target), theirTime - fleet.clock.now())
      }
    } catch (error) {
      this.#onResult?.(target, error as Error)
      throw error
    }
    this.#onResult?.(target, undefined)
  }

  /** One body for each request. */
  #print(
    target: NotifyTarget,
    notice: Message,
    { attempts = [0], tickets = [], event }: SendOptions,
  ): readonly object[] {
    const { clock } = this.#server.fleet
    const { namespace } = this.#server.served.current.compiled.configuration.health
    const offset = this.#offsets.get(nameOf(target))
    const times = { ourTime: clock.timeMs(), theirTime: offset === undefined ? undefined : clock.now() + offset }
    const { kind, subject, status, update, severity, incident } = notice
    const identity = [namespace, nameOf(target), kind, subject, status, update, severity, event ?? incident.id]
    const messageId = hash('sha256', JSON.stringify(identity), 'hex').slice(0, 32)
    return formatOf(target).print(notice, { attempts, tickets, messageId, ...times, target, namespace })
  }
}

/** Whether a receiver gets the outages of some services only. */
export function hasScope({ services, team }: NotifyTarget): boolean {
  return services !== undefined || team !== undefined
}

/** The characters in a `receiverName`. */
export const NAME_LENGTH = 8

/** A name that is equal on all servers with the same target. Saved notices have it, so it must not change. */
export function nameOf(target: NotifyTarget): string {
  const address =
    target.kind === 'command'
      ? { command: target.command }
      : { format: target.format, url: target.url, urlFile: target.urlFile, routingKey: target.routingKey?.file }
  const to = target.kind === 'url' ? target.envelope?.to : undefined
  const text = JSON.stringify({ kind: target.kind, ...address, to, services: target.services, team: target.team })
  return hash('sha256', text, 'hex').slice(0, NAME_LENGTH)
}

/** Formats a receiver by its command, address or host. A URL may contain a secret, so the rest of it is left out. */
export function formatTarget(target: NotifyTarget): string {
  if (target.kind === 'command') return target.command
  return target.envelope?.to ?? target.routingKey?.file ?? formatUrl(target)
}

/** The file of a URL, or else its host. */
export function formatUrl({ url, urlFile }: ReceiverUrl): string {
  return urlFile ?? URL.parse(url!)?.host ?? ''
}

/** The name of a receiver for people. If another one of `all` has the same host, file or command, it ends with its position. */
export function formatReceiver(target: NotifyTarget, all: readonly NotifyTarget[]): string {
  const printed = formatTarget(target)
  const isShared = all.some((other) => other !== target && formatTarget(other) === printed)
  return isShared ? `${printed} #${all.indexOf(target) + 1}` : printed
}
