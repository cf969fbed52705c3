import { composeMessage, type Name, queryMessage, Rtype, readName } from '@windrose/dns'
import { AnswerWatch } from '../load/answer-watch.ts'
import { controlCall } from '../measure/control-call.ts'
import { median } from '../measure/statistics.ts'
import { type PlatformFiles, type RunningFleet, untilSettled, withFleet } from '../peers/windrose-fleet.ts'
import type { Section } from '../report/section.ts'
import { ZONE } from '../world/world.ts'
import type { Bench, Suite } from './bench.ts'

const QUERIES_PER_SECOND = 1000
const QUERY = composeMessage(queryMessage({ qname: readName(`www.${ZONE}.`) as Name, qtype: Rtype.A }))

/** Applies a revision and rolls it back, again and again, while three servers answer; counts lost and mixed answers. */
export const rollout: Suite = (bench) =>
  withFleet(bench, { size: 3, filesOf: (port) => filesOf(0, port) }, (fleet) => measure(bench, fleet))

/** The revisions differ in a record of the zone and in a service, and one answer shows both. */
function filesOf(n: number, port: number): PlatformFiles {
  return {
    'windrose.yaml': `
sites: { fra: {} }
checks: { tcp: { type: tcp, port: ${port} } }
services: { web: { policy: failover, ttl: ${30 + n}s, checks: [tcp], pools: { fra: [127.0.0.1] } } }
zones: { ${ZONE}: { records: zone, steer: { web0: web, web1: web } } }
`,
    zone: `$TTL 300\n@ SOA ns1 hostmaster 1 3600 900 604800 30\n@ NS ns1\nns1 A 192.0.2.53\nwww CNAME web${n}\n`,
  }
}

async function measure(bench: Bench, { servers, originPort }: RunningFleet): Promise<Section> {
  const before = filesOf(0, originPort)
  const after = filesOf(1, originPort)
  let head: string | null = null
  const change = async (i: number, files?: PlatformFiles): Promise<number> => {
    const start = performance.now()
    const path = files === undefined ? '/rollbacks' : '/rollouts'
    const { id } = (await controlCall(servers[i % servers.length]!, 'POST', path, { files, parent: head })) as {
      id: string
    }
    await untilSettled(servers, id)
    head = id
    return performance.now() - start
  }
  const right = new Set<string>()
  for (const files of [after, before]) {
    await change(0, files)
    const watch = await AnswerWatch.open(servers[0]!.target, QUERY)
    await watch.run(1, () => true)
    for (const response of watch.counts.keys()) right.add(response)
  }
  if (right.size !== 2) throw new Error(`the two revisions give ${right.size} answers`)

  bench.say(`${bench.changes} applies and rollbacks`)
  const watches = await Promise.all(servers.map(({ target }) => AnswerWatch.open(target, QUERY)))
  let isOver = false
  const asking = Promise.all(watches.map((watch) => watch.run(QUERIES_PER_SECOND, () => isOver)))
  const times: number[] = []
  try {
    for (let i = 0; i < bench.changes; i++) times.push(await change(i, i % 2 === 0 ? after : undefined))
  } finally {
    isOver = true
    await asking
  }
  const counts = watches.flatMap((watch) => [...watch.counts])
  const count = (isCounted: (response: string) => boolean): number =>
    counts.reduce((sum, [response, n]) => sum + (isCounted(response) ? n : 0), 0)
  const sent = watches.reduce((sum, watch) => sum + watch.sent, 0)
  const lost = sent - count(() => true)
  const mixed = count((response) => !right.has(response))
  const whole = (n: number): string => Math.round(n).toLocaleString('en')
  const what = `${bench.changes} applies and rollbacks`
  return {
    title: 'Applies and rollbacks under load',
    text: `Three servers share a Redis and two cores. A small revision is applied and rolled back in turn, each time through the next
server, while each server gets up to ${whole(QUERIES_PER_SECOND)} queries a second. The answer has a CNAME record and a steered address, and the
revisions differ in both; every response is compared octet by octet with those of the two revisions. The checks do not change, so
the time includes no wait for a probe.`,
    columns: ['figure', what],
    rows: [
      ['queries', whole(sent)],
      [
        'answers of the one revision, and of the other',
        [...right].map((value) => whole(count((r) => r === value))).join('; '),
      ],
      ['queries lost', whole(lost)],
      ['answers of neither revision', whole(mixed)],
      ['from the call until all servers know that it is done, median ms', whole(median(times))],
    ],
    goals: [
      { what: `queries lost in ${what}`, value: lost, max: 0, unit: '' },
      { what: `answers of neither revision in ${what}`, value: mixed, max: 0, unit: '' },
    ],
  }
}
