import type { NotifyTarget } from '@windrose/config'
import type { Server } from '@windrose/core'
import { lacksContact, type Problem } from '@windrose/fleet'
import type { Incident } from '../incidents/incident.ts'
import { Courier, type Reporting } from './courier.ts'
import type { Evidence } from './evidence.ts'
import { Firing } from './firing.ts'
import { problemId } from './groups.ts'
import type { LogEntries } from './log-entries.ts'
import { NotificationLog } from './notification-log.ts'
import { Outbox, type Shared } from './outbox.ts'
import { type Receivers, receiverName } from './receivers/receivers.ts'

/**
 * Notifies people of problems, in the way of a cluster of Alertmanagers. Each server compares the problems that hold now with the shared
 * log of what each receiver was told, and sends the difference when its turn has come. So no notification is lost with a site.
 */
export class Notifier {
  readonly sent: NotificationLog
  readonly courier: Courier
  /** When `poll` last ran to its end, in milliseconds of LivedClock. */
  polledAt: number = Number.NEGATIVE_INFINITY
  readonly #shared: Shared
  /** By the name of the receiver. */
  #outboxes: ReadonlyMap<string, Outbox> = new Map()
  #isRecalling = false

  constructor(
    server: Pick<Server, 'id' | 'served' | 'fleet' | 'log'>,
    evidence: Evidence,
    reporting: Reporting,
    receivers: Pick<Receivers, 'send'>,
  ) {
    this.sent = new NotificationLog(server.fleet)
    this.courier = new Courier(server, this.sent, reporting, receivers)
    this.#shared = { server, evidence, log: this.sent, courier: this.courier, firing: new Firing(server.fleet) }
  }

  /** Sends nothing until the log of the previous process is known. */
  async recall(sent: Promise<LogEntries>): Promise<void> {
    this.#isRecalling = true
    this.sent.learn(await sent)
    this.#isRecalling = false
  }

  /** Call it at every beat. The newest of the `incidents` of each site must come first. */
  poll(problems: readonly Problem[], incidents: readonly Incident[]): void {
    if (this.#isRecalling) return
    const { server, evidence, firing } = this.#shared
    const { configuration } = server.served.current.compiled
    const targets = new Map(configuration.notify.map((target) => [receiverName(target), target]))
    this.#outboxes = new Map(
      targets.keys().map((name) => [name, this.#outboxes.get(name) ?? new Outbox(name, this.#shared)]),
    )
    this.sent.hear()
    const sender = evidence.poll(targets.size > 0 ? incidents.filter(({ upAt }) => upAt === undefined) : [])
    const moment = {
      sender,
      configuration,
      timeMs: server.fleet.clock.timeMs(),
      elapsedMs: Number.isFinite(this.polledAt) ? sender.now - this.polledAt : 0,
      present: Map.groupBy(targets.size > 0 ? problems : [], problemId),
      incidents: new Map(incidents.toReversed().map((incident) => [incident.site, incident])),
    }
    const outboxes = [...this.#outboxes.values()]
    const seen = outboxes.flatMap((outbox) => outbox.step(targets.get(outbox.receiver)!, moment))
    firing.publish(
      lacksContact(sender.contact) ? {} : Object.fromEntries(seen),
      outboxes.flatMap(({ mailing }) => mailing),
    )
    this.polledAt = sender.now
  }

  /** Whether a receiver has refused a notification of this server, which no other server has delivered since. */
  isRetrying(target: NotifyTarget): boolean {
    return this.#outboxes.get(receiverName(target))?.isRetrying === true
  }
}
