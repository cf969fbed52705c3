import { hash } from 'node:crypto'
import type { NotifyTarget, ReceiverUrl } from '@windrose/config'
import type { Server } from '@windrose/core'
import type { Notification } from '../formats/format.ts'
import { receiverFormatOf } from '../formats/formats.ts'

/** Is told whether a receiver has accepted a notification. */
export type OnResult = (target: NotifyTarget, failure: Error | undefined) => void

interface SendOptions {
  readonly tickets?: readonly number[]
  /** What sets the notification apart from all others of its receiver. Without it, that is the id of its incident. */
  readonly event?: readonly unknown[] | undefined
  /** Gives up a mail. */
  readonly signal?: AbortSignal
}

/** Gets a notification to one receiver, in its format. */
export class Receivers {
  readonly #server: Pick<Server, 'host' | 'served' | 'fleet'>
  /** By receiver: its time minus that of the monotonic clock. */
  readonly #offsets = new Map<string, number>()
  readonly #onResult: OnResult | undefined

  constructor(server: Pick<Server, 'host' | 'served' | 'fleet'>, onResult?: OnResult) {
    this.#server = server
    this.#onResult = onResult
  }

  /** Rejects with the reason if the receiver does not accept the notification. */
  async send(target: NotifyTarget, notification: Notification, options: SendOptions = {}): Promise<void> {
    const { host, fleet } = this.#server
    try {
      for (const body of this.#compose(target, notification, options)) {
        const theirTime = await host.sendNotification(target, body, options.signal)
        if (theirTime !== undefined) this.#offsets.set(receiverName(target), theirTime - fleet.clock.now())
      }
    } catch (error) {
      this.#onResult?.(target, error as Error)
      throw error
    }
    this.#onResult?.(target, undefined)
  }

  /** One body for each request. */
  #compose(target: NotifyTarget, notification: Notification, { tickets = [], event }: SendOptions): readonly object[] {
    const { clock } = this.#server.fleet
    const { namespace } = this.#server.served.current.compiled.configuration.health
    const offset = this.#offsets.get(receiverName(target))
    const times = { ourTime: clock.timeMs(), theirTime: offset === undefined ? undefined : clock.now() + offset }
    const { kind, subject, status, update, severity, incident } = notification
    const identity = [namespace, receiverName(target), kind, subject, status, update, severity, event ?? incident.id]
    const messageId = hash('sha256', JSON.stringify(identity), 'hex').slice(0, 32)
    return receiverFormatOf(target).compose(notification, { tickets, messageId, ...times, target, namespace })
  }
}

/** Whether a receiver gets the outages of some services only. */
export function hasScope({ services, team }: NotifyTarget): boolean {
  return services !== undefined || team !== undefined
}

/** The characters in a `receiverName`. */
export const NAME_LENGTH = 8

/** A name that is equal on all servers with the same target. Saved notifications have it, so it must not change. */
export function receiverName(target: NotifyTarget): string {
  const address =
    target.kind === 'command'
      ? { command: target.command }
      : { format: target.format, url: target.url, urlFile: target.urlFile, routingKey: target.routingKey?.file }
  const to = target.kind === 'url' ? target.envelope?.to : undefined
  const text = JSON.stringify({ kind: target.kind, ...address, to, services: target.services, team: target.team })
  return hash('sha256', text, 'hex').slice(0, NAME_LENGTH)
}

/** Formats a receiver by its command, address or host. A URL may contain a secret, so the rest of it is left out. */
export function formatNotifyTarget(target: NotifyTarget): string {
  if (target.kind === 'command') return target.command
  return target.envelope?.to ?? target.routingKey?.file ?? formatReceiverUrl(target)
}

/** The file of a URL, or else its host. */
export function formatReceiverUrl({ url, urlFile }: ReceiverUrl): string {
  return urlFile ?? URL.parse(url!)?.host ?? ''
}

/** The name of a receiver for people. If another one of `all` has the same host, file or command, it ends with its position. */
export function formatReceiver(target: NotifyTarget, all: readonly NotifyTarget[]): string {
  const text = formatNotifyTarget(target)
  const isShared = all.some((other) => other !== target && formatNotifyTarget(other) === text)
  return isShared ? `${text} #${all.indexOf(target) + 1}` : text
}
