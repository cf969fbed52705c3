import { judge } from '@windrose/api/judge'
import { type Fleet, PARTS, partOf } from '@windrose/fleet'
import type { FileSource } from '@windrose/snapshot'
import { dashboardUrl } from '../control/dashboard-url.ts'
import { printIncident } from '../control/print-values.ts'
import type { History } from '../history/history.ts'
import type { Logger } from '../log.ts'
import { composeNotice } from './compose-notice.ts'
import { type Fellows, Notifier } from './notifier.ts'
import { sendNotice } from './send-notice.ts'

interface Sources {
  readonly files: FileSource
  readonly fleet: Fleet
  /** `vantage/name` of this server. */
  readonly server: string
  readonly history: History
  /** The present status. */
  readonly summary: () => Parameters<typeof judge>[0]
  readonly log: Logger
  readonly now: () => number
}

/** Notifies the targets in the configuration of incidents. */
export function openNotifier({ files, fleet, server, history, summary, log, now }: Sources): Notifier {
  const notifier = new Notifier({
    targets: () => files.current.configuration.notify,
    fellows: () => findFellows(fleet, server),
    publish: (told) => {
      fleet.publish('told', told, true)
      history.addTold(told)
    },
    compose: (incident) =>
      composeNotice(
        printIncident(incident),
        judge(summary()),
        `${dashboardUrl(files.current.configuration.control)}/#now`,
      ),
    send: sendNotice,
    log,
    now,
  })
  void history.told().then((told) => notifier.learn(PARTS.told.read(told)))
  return notifier
}

/** Servers that are cut off cannot reach any receiver, so they come last. */
function findFellows(fleet: Fleet, server: string): Fellows {
  const { witnesses, prober } = fleet
  const others = witnesses.filter(({ kind }) => kind === 'server')
  const able = others
    .filter(({ isAlive, body }) => isAlive && !body.cut)
    .map(({ vantage, name }) => `${vantage}/${name}`)
  return {
    rank: able.filter((other) => prober.isCut || other < server).length,
    told: others.map(({ key }) => partOf(fleet.exchange.heard.get(key), 'told')),
  }
}
