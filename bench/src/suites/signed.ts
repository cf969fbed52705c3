import { execFileSync } from 'node:child_process'
import { generateKeyPairSync } from 'node:crypto'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Rclass, Rtype, readName, signatureHead, signedOctets } from '@windrose/dns'
import { signWithKey } from '@windrose/dnssec'
import { compileEverything, createGeneration } from '@windrose/snapshot'
import { realMachine } from '@windrose/system'
import { alternate } from '../measure/sample.ts'
import { median, medianInterval, ratios } from '../measure/statistics.ts'
import type { Peer } from '../peers/peer.ts'
import { COMMAND, windrose } from '../peers/windrose.ts'
import type { Goal } from '../report/section.ts'
import { WORLD, type World, ZONE } from '../world/world.ts'
import { type Suite, withPeers } from './bench.ts'
import { checkAnswers, closedLoop } from './closed-loop.ts'
import { STATIC, STEERED, WORKLOADS, type Workload } from './workloads.ts'

/** windrose with the same zone, signed. */
const signedWindrose: Peer = {
  ...windrose,
  prepare: (world, place) => {
    const command = windrose.prepare(world, place)
    const file = join(place.folder, 'windrose.yaml')
    writeFileSync(
      file,
      readFileSync(file, 'utf8').replace('records: zone', 'records: zone\n    dnssec: { keys: keys }'),
    )
    execFileSync(process.execPath, [COMMAND, 'keys', 'dnssec', 'generate', ZONE, '--dir', join(place.folder, 'keys')], {
      stdio: 'ignore',
    })
    return command
  },
}

const NXDOMAIN = WORKLOADS.find(({ rcode }) => rcode === 3)!
/** Few enough names that all signatures are cached after the first round. */
const WARM_NAMES = 50

/** Measures the cost of signatures: CPU if they are cached, and memory. */
export const signed: Suite = (bench) => {
  const wanted = [signedWindrose, windrose].map((peer) => ({ peer, world: WORLD }))
  return withPeers(bench, wanted, async ([ours, plain]) => {
    const rows: string[][] = []
    const goals: Goal[] = []
    const contenders = (workload: Workload, names: number) =>
      [ours!, plain!].map((server) => ({ server, load: closedLoop(bench, withDnssec(workload), { names }) }))
    for (const { workload, max } of [
      { workload: STATIC, max: 1.15 },
      { workload: STEERED, max: 1.15 },
      { workload: NXDOMAIN, max: 1.4 },
    ]) {
      bench.say(`signed answers: ${workload.name}`)
      const samples = await alternate(bench.generator, contenders(workload, WARM_NAMES), bench.rounds)
      const [own, other] = samples.map((of) => of.map(({ answering }) => answering))
      checkAnswers('signed', { ...workload, records: workload.records + (workload.rcode === 0 ? 1 : 0) }, samples[0]!)
      checkAnswers('not signed', workload, samples[1]!)
      const shares = ratios(own!, other!)
      const [low, high] = medianInterval(shares)
      const value = median(shares)
      rows.push([
        workload.name,
        median(own!).toFixed(2),
        median(other!).toFixed(2),
        value.toFixed(2),
        `${low.toFixed(2)}–${high.toFixed(2)}`,
      ])
      goals.push({ what: `CPU per query, ${workload.name}, signed / not signed`, value, max, unit: '' })
    }
    for (const { kind, only, max } of [
      { kind: 'static', only: 'a#', max: 60 },
      { kind: 'steered, 3 sites', only: 'g#', max: 110 },
    ] as const) {
      bench.say(`signed answers: memory, ${kind}`)
      const world: World = { ...WORLD, names: MANY_NAMES, only }
      const own = await sharedMegabytes(signedWindrose, world, join(bench.folder, `signed-${only[0]}`))
      const other = await sharedMegabytes(windrose, world, join(bench.folder, `plain-${only[0]}`))
      const names = `${MANY_NAMES.toLocaleString('en')} ${kind} names`
      rows.push([`memory, ${names}`, `${own.toFixed(0)} MB`, `${other.toFixed(0)} MB`, '', ''])
      goals.push({ what: `memory of signatures, ${names}`, value: own - other, max, unit: ' MB' })
    }
    const made = signaturesASecond()
    const possible = opensslSpeed()
    rows.push(['signatures a second', made.toFixed(0), `${possible.toFixed(0)} (openssl speed)`, '', ''])
    goals.push({ what: 'signatures a second, openssl speed / windrose', value: possible / made, max: 1.82, unit: '' })
    return {
      title: 'Signed answers',
      text: `The same zone with and without DNSSEC (ECDSA P-256), asked with DO: microseconds of CPU a query when all signatures are known.`,
      columns: ['work', 'signed', 'not signed', 'ratio', '95 %'],
      rows,
      goals,
    }
  })
}

const MANY_NAMES = 100_000

/** The memory that a snapshot shares with the threads, including room for every signature. */
async function sharedMegabytes(peer: Peer, world: World, folder: string): Promise<number> {
  mkdirSync(folder, { recursive: true })
  peer.prepare(world, { folder, port: 1, database: '' })
  const compiled = await compileEverything(realMachine, { file: join(folder, 'windrose.yaml') })
  if ('refusal' in compiled) throw new Error(compiled.refusal)
  const { zones, bodies, signing } = createGeneration(compiled).snapshot
  const parts = [...zones.images.buffers, ...bodies.buffers, signing?.table]
  return parts.reduce((sum, part) => sum + (part?.byteLength ?? 0), 0) / 2 ** 20
}

function withDnssec(workload: Workload): Workload {
  return { ...workload, queries: (world) => ({ ...workload.queries(world), dnssecOk: true }) }
}

/** Composes and signs one address record like the server. */
function signaturesASecond(): number {
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  const signer = readName(`${ZONE}.`)
  if ('problem' in signer) throw new Error(signer.problem)
  const rrset = [{ owner: signer, rtype: Rtype.A, rclass: Rclass.IN, ttl: 30, rdata: Uint8Array.of(192, 0, 2, 1) }]
  const fields = { algorithm: 13, originalTtl: 30, expiration: 2, inception: 1, keyTag: 1, signer }
  const make = (): void => {
    for (let i = 0; i < SIGNATURES; i++) signWithKey(privateKey, signedOctets(signatureHead(rrset, fields), rrset), 13)
  }
  // The first call is for warming up.
  make()
  const before = process.cpuUsage()
  make()
  const { user, system } = process.cpuUsage(before)
  return (SIGNATURES * 1e6) / (user + system)
}

const SIGNATURES = 20_000

/** Signatures per CPU second of the library, which is the upper limit. */
function opensslSpeed(): number {
  const output = execFileSync('openssl', ['speed', '-seconds', '1', 'ecdsap256'], {
    stdio: ['ignore', 'pipe', 'ignore'],
  })
  return Number(/ecdsa \(nistp256\)\s+\S+\s+\S+\s+([\d.]+)/.exec(output.toString())?.[1])
}
