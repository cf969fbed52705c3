import { statusHeadline } from '@windrose/api'
import { type Fleet, PARTS } from '@windrose/fleet'
import type { Served } from '@windrose/snapshot'
import type { Logger } from '../../host/log/log.ts'
import type { History } from '../history/history.ts'
import { AlertWatch } from './alerts.ts'
import { dashboardUrl } from './dashboard-url.ts'
import { Notifier } from './notifier.ts'
import { sendNotice } from './send-notice.ts'

interface Sources {
  readonly served: Served
  readonly fleet: Fleet
  /** `vantage/name` of this server. */
  readonly server: string
  readonly history: History
  /** The present status. */
  readonly summary: () => Parameters<typeof statusHeadline>[0]
  readonly log: Logger
  /** Epoch milliseconds. */
  readonly now: () => number
}

/** Notifies the targets in the configuration of incidents and problems. */
export function openNotifier({ served, fleet, server, history, summary, log, now }: Sources): Notifier {
  const alerts = new AlertWatch(fleet, server)
  const notifier = new Notifier({
    settings: () => {
      const { notify, health, control, sites } = served.current.compiled.configuration
      const titleOf = (site: string): string => sites.find(({ name }) => name === site)?.title ?? site
      return { targets: notify, namespace: health.namespace, link: `${dashboardUrl(control)}/#now`, titleOf }
    },
    outlook: (incidents, openTopics) => alerts.poll(incidents, openTopics),
    heading: () => statusHeadline(summary()).heading,
    publish: (told) => {
      fleet.publish('told', told, true)
      history.addTold(told)
    },
    send: sendNotice,
    log,
    clock: { now: fleet.clock.now, timeMs: now },
  })
  void notifier.recall(history.told().then(PARTS.told.read))
  return notifier
}
