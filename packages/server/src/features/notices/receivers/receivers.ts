import { createHash } from 'node:crypto'
import type { NotifyTarget } from '@windrose/config'
import type { Server } from '../../../core/server.ts'
import type { Notice } from '../compose-notice.ts'
import { printForAlertmanager, printForSlack } from './formats.ts'

/** Gets a notice to one receiver, in its format. */
export class Receivers {
  readonly #server: Pick<Server, 'host' | 'served' | 'fleet'>
  /** By receiver: its time minus that of the monotonic clock. */
  readonly #offsets = new Map<string, number>()

  constructor(server: Pick<Server, 'host' | 'served' | 'fleet'>) {
    this.#server = server
  }

  /** Rejects with the reason if the receiver does not accept the notice. */
  async send(target: NotifyTarget, notice: Notice, hasOldLabels: boolean): Promise<void> {
    const { host, fleet } = this.#server
    const theirTime = await host.sendNotice(target, this.#print(target, notice, hasOldLabels))
    if (theirTime !== undefined) this.#offsets.set(nameOf(target), theirTime - fleet.clock.now())
  }

  #print(target: NotifyTarget, notice: Notice, hasOldLabels: boolean): object {
    if (target.kind === 'command' || target.format === 'json') return notice
    if (target.format === 'slack') return printForSlack(notice)
    const { clock } = this.#server.fleet
    const { namespace } = this.#server.served.current.compiled.configuration.health
    const offset = this.#offsets.get(nameOf(target))
    return printForAlertmanager(notice, {
      labels: hasOldLabels ? undefined : { namespace, ...target.labels },
      ourTime: clock.timeMs(),
      theirTime: offset === undefined ? undefined : clock.now() + offset,
    })
  }
}

export function isAlertmanager(target: NotifyTarget): boolean {
  return target.kind === 'url' && target.format === 'alertmanager'
}

export const NAME_LENGTH = 8

/** A name that is equal on all servers with the same target, whatever their release. Saved notices have it, so it must not change. */
export function nameOf(target: NotifyTarget): string {
  const text = JSON.stringify({ ...target, labels: undefined, loadedUrl: undefined })
  return createHash('sha256').update(text).digest('hex').slice(0, NAME_LENGTH)
}

/** A URL may contain a secret, so print only its host. */
export function printTarget(target: NotifyTarget): string {
  if (target.kind === 'command') return target.command
  return target.urlFile ?? URL.parse(target.url!)?.host ?? ''
}
