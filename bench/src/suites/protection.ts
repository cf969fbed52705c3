import { createSocket } from 'node:dgram'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { composeMessage, EdnsOption, parseMessage, queryMessage, Rtype, readName } from '@windrose/dns'
import type { Target } from '../load/connected-sockets.ts'
import { alternate } from '../measure/sample.ts'
import { median, medianInterval, ratios } from '../measure/statistics.ts'
import type { Peer } from '../peers/peer.ts'
import { windrose } from '../peers/windrose.ts'
import type { Goal } from '../report/section.ts'
import { WORLD, ZONE } from '../world/world.ts'
import { type Suite, withPeers } from './bench.ts'
import { checkAnswers, closedLoop } from './closed-loop.ts'
import { STATIC, STEERED, type Workload } from './workloads.ts'

/** windrose with this rate limit. The load comes from one address, and stays below 100 MB a second. */
function windroseWith(rateLimit: string): Peer {
  return {
    ...windrose,
    prepare: (world, place) => {
      const command = windrose.prepare(world, place)
      const file = join(place.folder, 'windrose.yaml')
      writeFileSync(file, readFileSync(file, 'utf8').replace(/rate_limit: \{.*?\}/, `rate_limit: ${rateLimit}`))
      return command
    },
  }
}

/**
 * Measures the cost of the protection against reflection attacks: the rate limit for all queries, and cookies for those that have
 * one.
 */
export const protection: Suite = (bench) => {
  const wanted = ['{ octets: 100000000 }', '{ mode: off }'].map((limit) => ({
    peer: windroseWith(limit),
    world: WORLD,
  }))
  return withPeers(bench, wanted, async ([limiting, free]) => {
    const rows: string[][] = []
    const goals: Goal[] = []
    const cookie = await cookieFrom(limiting!.target)
    const plain = { code: UNKNOWN_OPTION, data: cookie }
    for (const [what, workload, option, without] of [
      ['rate limit', STATIC, undefined, { server: free!, option: undefined }],
      ['rate limit', STEERED, undefined, { server: free!, option: undefined }],
      // An option of the same length that the server does not know.
      ['cookie', STATIC, { code: EdnsOption.COOKIE, data: cookie }, { server: free!, option: plain }],
    ] as const) {
      bench.say(`protection: ${what}, ${workload.name}`)
      const contenders = [{ server: limiting!, option }, without].map(({ server, option }) => ({
        server,
        load: closedLoop(bench, withOption(workload, option), WORLD),
      }))
      const samples = await alternate(bench.generator, contenders, bench.rounds)
      for (const of of samples) checkAnswers('windrose', workload, of)
      const [own, other] = samples.map((of) => of.map(({ answering }) => answering))
      const shares = ratios(own!, other!)
      const [low, high] = medianInterval(shares)
      const interval = `${low.toFixed(2)}–${high.toFixed(2)}`
      const name = `${what}, ${workload.name}`
      rows.push([name, median(own!).toFixed(2), median(other!).toFixed(2), median(shares).toFixed(2), interval])
      goals.push({
        what: `CPU per query, ${workload.name}, with / without ${what}`,
        value: median(shares),
        max: 1.03,
        unit: '',
      })
    }
    return {
      title: 'Rate limit and cookies',
      text: `Microseconds of CPU a query. The rate limit counts for every query over UDP that has no cookie. A cookie is compared with an
option of the same length that the server does not know, where the rate limit is off.`,
      columns: ['what', 'with', 'without', 'ratio', '95 %'],
      rows,
      goals,
    }
  })
}

/** In the range for local use: RFC 6891 section 9. */
const UNKNOWN_OPTION = 65_001

function withOption(
  workload: Workload,
  option: { readonly code: number; readonly data: string } | undefined,
): Workload {
  return option === undefined ? workload : { ...workload, queries: (world) => ({ ...workload.queries(world), option }) }
}

/** The cookie from the server for this machine's first loopback address, in hexadecimal. */
async function cookieFrom({ address, port }: Target): Promise<string> {
  const qname = readName(`${ZONE}.`)
  if ('problem' in qname) throw new Error(qname.problem)
  const query = queryMessage({ qname, qtype: Rtype.SOA })
  const options = [{ code: EdnsOption.COOKIE, data: new Uint8Array(8) }]
  const socket = createSocket('udp4')
  const answer = new Promise<Uint8Array>((resolve) => socket.once('message', resolve))
  socket.send(composeMessage({ ...query, edns: { ...query.edns!, options } }), port, address)
  const message = parseMessage(await answer)
  socket.close()
  const cookie =
    'malformed' in message ? undefined : message.edns?.options.find(({ code }) => code === EdnsOption.COOKIE)
  if (cookie === undefined) throw new Error('the server gives no cookie')
  return cookie.data.toHex()
}
