import { createSocket } from 'node:dgram'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { formatRdata, Rcode, Rtype } from '@windrose/dns'
import { frameMessage } from '@windrose/dns-client'
import type { Fixture } from '../../packages/nameserver/src/testing/fixture.ts'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { eventually, Running } from '../support/processes.ts'
import { type Question, UdpClient } from '../support/udp-client.ts'
import { ANCHORS, CHILD_HOST, childFixture, fixture, QUESTIONS } from './signed-zones.ts'
import { startValidator, trustAnchors } from './validator.ts'

const HOST = '127.0.0.3'
const ANY_QUESTIONS = ['www.example.org ANY', 'web.example.org ANY']

const asRecursive = (question: string): Question => {
  const [name, type] = question.split(' ') as [string, 'A']
  return { name, type, isRecursive: true }
}

describe('third-party validators', () => {
  const folder = mkdtempSync(join(tmpdir(), 'windrose-validators-'))
  const closers: (() => unknown)[] = []
  let port: number
  /** Each question once, because resolvers on a busy machine may repeat them. */
  const asked = new Set<string>()

  beforeAll(async () => {
    port = await freePort(HOST)
    await serve(fixture, HOST)
    await serve(childFixture, CHILD_HOST)
    writeFileSync(join(folder, 'anchors'), trustAnchors(ANCHORS))
  })

  afterAll(async () => {
    for (const close of closers) await close()
    rmSync(folder, { recursive: true, force: true })
  })

  async function serve(served: Fixture, host: string): Promise<void> {
    const udp = createSocket('udp4')
    udp.on('message', (packet, from) => {
      asked.add(
        packet
          .subarray(12, packet.indexOf(0, 12) + 3)
          .toString('latin1')
          .toLowerCase(),
      )
      udp.send(served.send(packet)!, from.port, from.address)
    })
    // Resolvers without a cookie repeat the query over TCP before they accept a DNAME.
    const tcp = createServer((connection) => {
      connection.on('error', () => undefined)
      connection.on('data', (octets) => {
        const response = served.send(octets.subarray(2), { tcp: true })!
        connection.write(frameMessage(response))
      })
    })
    await new Promise<void>((resolve) => udp.bind(port, host, resolve))
    await new Promise<void>((resolve) => tcp.listen(port, host, resolve))
    closers.push(() => udp.close())
    closers.push(() => tcp.close())
  }

  /** Starts a validating resolver and returns a client for it. */
  async function start(kind: 'unbound' | 'named', hoursAhead?: number): Promise<UdpClient> {
    const options = { folder, anchors: ANCHORS, host: HOST, port }
    const resolver = await startValidator(kind, hoursAhead === undefined ? options : { ...options, hoursAhead })
    closers.push(() => resolver.running.stop())
    const client = new UdpClient('127.0.0.1', resolver.port)
    closers.push(() => client.close())
    await eventually(
      async () => (await client.ask(asRecursive('example.org SOA'), 1000))?.rcode,
      (rcode) => rcode === Rcode.NOERROR,
    ).catch((error: Error) => {
      throw new Error(`${kind} does not answer: ${error.message}\n${resolver.running.output}`)
    })
    return client
  }

  /** The questions whose answers do not validate. */
  async function failures(client: UdpClient, questions: readonly string[]): Promise<string[]> {
    const answers = await client.askAll(questions.map(asRecursive))
    return questions.filter((_, i) => answers[i]?.message.ad !== true)
  }

  describe.each(['unbound', 'named'] as const)('%s', (kind) => {
    let client: UdpClient
    beforeAll(async () => {
      client = await start(kind)
    })

    test('validates every kind of answer, at every step of a rollover, and below a signed delegation', async () => {
      expect(await failures(client, [...QUESTIONS, ...ANY_QUESTIONS, 'www.safe.example.org A'])).toEqual([])
      const unsigned = await client.ask(asRecursive('www.sub.example.org A'))
      expect([unsigned?.addresses, unsigned?.message.ad]).toEqual(['192.0.2.9', false])
    })

    test('sends at most ten queries for 500 random names in a zone with ten names, and no signature is made for them', async () => {
      const random = Array.from({ length: 500 }, (_, i) => `${((i + 1) * 7919 * 104_729).toString(36)}.ten.test`)
      for (const name of random) fixture.ask(`${name}. A`, { dnssecOk: true })
      // So that it already has the keys of the zone.
      await client.ask(asRecursive('ten.test SOA'))
      const before = fixture.count('signatures')
      asked.clear()
      const denials = await client.askAll(random.map(asRecursive), 1)
      expect(new Set(denials.map((denial) => denial?.rcode))).toEqual(new Set([Rcode.NXDOMAIN]))
      expect(asked.size).toBeLessThanOrEqual(10)
      expect(fixture.count('signatures')).toBe(before)
    })
  })

  test.each([-1, 1])('unbound validates with a clock that is %d hours ahead', async (hours) => {
    expect(await failures(await start('unbound', hours), QUESTIONS)).toEqual([])
  })

  test('dnsviz finds no error and no warning in any kind of answer', async () => {
    const names = [...new Set(QUESTIONS.map((question) => question.split(' ')[0]!.toLowerCase()))].filter(
      (name) => name.endsWith('example.org') && !name.startsWith('sub.') && !name.startsWith('safe.'),
    )
    const keys = ANCHORS.map(({ apex, dnskey }) => `${apex} 3600 IN DNSKEY ${formatRdata(Rtype.DNSKEY, dnskey)}\n`)
    writeFileSync(join(folder, 'keys'), keys.join(''))
    const servers = ANCHORS.flatMap(({ apex }) => ['-x', `${apex}+:ns1.${apex}=${HOST}:${port}`])
    const probed = join(folder, 'probed.json')
    const probe = new Running('dnsviz', ['probe', '-A', '-a', '.', ...servers, '-o', probed, ...names])
    expect([await probe.closed, probe.output]).toEqual([0, expect.any(String)])
    const print = new Running('dnsviz', ['print', '-t', join(folder, 'keys'), '-r', probed])
    expect(await print.closed).toBe(0)
    const lines = print.output.split('\n')
    expect(lines.length).toBeGreaterThan(200)
    // [.] means secure; errors and warnings begin with E: and W:.
    expect(lines.filter((line) => /^\s+[EW]:/.test(line) || /\[[^.]\]/.test(line))).toEqual([])
  })

  test('delv validates every kind of answer, ANY included', async () => {
    const questions = [...QUESTIONS, ...ANY_QUESTIONS]
    const failed: string[] = []
    const work = async (): Promise<void> => {
      for (let question = questions.pop(); question !== undefined; question = questions.pop()) {
        const zone = ANCHORS.find(({ apex }) => `.${question}`.toLowerCase().includes(`.${apex.slice(0, -1)} `))!
        const where = [`@${HOST}`, '-p', String(port), '-a', join(folder, 'anchors'), `+root=${zone.apex}`]
        const delv = new Running('delv', [...where, ...question.split(' ')])
        await delv.closed
        if (!/fully validated/.test(delv.output)) failed.push(`${question}: ${delv.output}`)
      }
    }
    await Promise.all(Array.from({ length: 4 }, work))
    expect(failed).toEqual([])
  })
})
