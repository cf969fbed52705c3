import { UNCONFIRMED } from '@windrose/messages'
import { poolOfId } from '@windrose/text'
import { type Alarm, aboutClients, formatEndpoints, nameClients, type OverrideLookup } from '../describe-alarms.ts'
import { clientsKey } from '../failing-clients.ts'
import type { ClientMeter } from './client-meter.ts'
import { isTimerFailing } from './share-timer.ts'

/** One alarm for each family, fence and view of a service whose timer fires. It names the share of the clients that fare worst. */
export function describeShares(
  service: string,
  meters: readonly ClientMeter[],
  overrideOf: OverrideLookup,
): readonly Alarm[] {
  if (!meters.some(isFiring)) return [describePending(service)]
  const groups = [...Map.groupBy(meters, ({ client }) => clientsKey(client)).values()]
  const served = groups.flatMap((group) => (group.some(isFiring) ? [] : group[0]!.client))
  return groups.flatMap((group): Alarm[] => {
    const firing = group.filter(isFiring)
    const failing = firing.filter(({ timer }) => isTimerFailing(timer!)).sort((a, b) => b.timer!.mean - a.timer!.mean)
    if (firing.length === 0) return []
    const { client, timer } = failing[0] ?? firing[0]!
    const clients = nameClients(service, client, served)
    const who = `${firing.length < group.length ? 'some ' : ''}clients of ${clients}`
    const causes = [...new Set(failing.flatMap(listMainCauses))]
    const percent = Math.max(1, Math.round(100 * timer!.mean))
    const message =
      causes.length === 0
        ? `${who} had failing requests${UNCONFIRMED}`
        : `about ${percent} % of the requests fail for ${who}, as estimated from probes; most fail at ${formatEndpoints(causes, overrideOf)}`
    return [
      {
        ...aboutClients('requests_failing', service, clients, client),
        message,
        labels: { pool: [...new Set(causes.map(poolOfId))] },
        failedShare: causes.length > 0 ? percent / 100 : 0,
        isFiring: true,
        isDormant: causes.length === 0,
      },
    ]
  })
}

/** It sends nothing. Without it, this server would forget the page of a quicker one, and send its own. */
function describePending(service: string): Alarm {
  const about = aboutClients('requests_failing', service, service, { family: 'ipv4', area: undefined })
  return { ...about, message: `requests to ${service} have failed lately`, isFiring: false, isDormant: true }
}

function isFiring({ timer }: ClientMeter): boolean {
  return timer?.isFiring === true
}

/** The fewest endpoints that make up most of a client's failures, the worst first. */
function listMainCauses({ causes }: ClientMeter): readonly string[] {
  const sorted = [...causes].sort(([, a], [, b]) => b - a)
  let rest = MOST * sorted.reduce((sum, [, share]) => sum + share, 0)
  const main: string[] = []
  for (const [id, share] of sorted) {
    if (rest <= 0) break
    main.push(id)
    rest -= share
  }
  return main
}

const MOST = 0.8
