import { execFileSync, spawnSync } from 'node:child_process'
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { ProbeResult } from '@windrose/health'
import { buildSync } from 'esbuild'
import fc from 'fast-check'
import { composeEchoRequest, isEchoReply } from './icmp.ts'

/**
 * What ICMP may do depends on the machine, so each probe runs in a network namespace of its own, where the test says who
 * gets ICMP sockets. The program lies where it finds koffi.
 */
const PROGRAM = join(__dirname, '../../node_modules/.icmp-test/probe.cjs')
const sourceOf = (name: string) => join(__dirname, `../../../${name}/src/index.ts`)
const inNamespace = spawnSync('unshare', ['-rn', 'true']).status === 0 ? describe : describe.skip

let directory: string
beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), 'windrose-icmp-'))
  mkdirSync(join(PROGRAM, '..'), { recursive: true })
  buildSync({
    stdin: {
      contents: `
        import { makeProbeTarget } from '@windrose/health'
        import { probe } from './probe.ts'
        const [check, abortAfterMs, ...addresses] = JSON.parse(process.argv[2])
        const localFiles = { load: () => undefined }
        const ask = (address) => {
          const abort = new AbortController()
          if (abortAfterMs !== null) setTimeout(() => abort.abort(), abortAfterMs)
          return probe(makeProbeTarget(address, address.includes(':') ? 'ipv6' : 'ipv4', check), { localFiles }, abort.signal)
        }
        Promise.all(addresses.map(ask)).then((results) => console.log(JSON.stringify(results)))
      `,
      resolveDir: __dirname,
    },
    outfile: PROGRAM,
    bundle: true,
    platform: 'node',
    format: 'cjs',
    external: ['koffi'],
    alias: Object.fromEntries(
      ['text', 'system', 'ip', 'dns', 'dns-client', 'steering', 'health'].map((name) => [
        `@windrose/${name}`,
        sourceOf(name),
      ]),
    ),
  })
})
afterAll(() => {
  rmSync(directory, { recursive: true, force: true })
  rmSync(join(PROGRAM, '..'), { recursive: true, force: true })
})

interface Circumstances {
  readonly sockets: 'allowed' | 'forbidden'
  /** A shell script that replaces ping. If it is missing, there is no ping. */
  readonly program?: string
  readonly sourceAddress?: string
  readonly timeoutMs?: number
  readonly abortAfterMs?: number
}

function ping(circumstances: Circumstances, ...addresses: readonly string[]): readonly ProbeResult[] {
  const { sockets, program, sourceAddress, timeoutMs = 20_000, abortAfterMs } = circumstances
  const bin = mkdtempSync(join(directory, 'bin-'))
  if (program !== undefined) {
    writeFileSync(join(bin, 'ping'), `#!/bin/sh\n${program}\n`)
    chmodSync(join(bin, 'ping'), 0o755)
  }
  const check = { type: 'icmp', name: 'c', timeoutMs, ...(sourceAddress === undefined ? {} : { sourceAddress }) }
  // In a new namespace no group may open ICMP sockets.
  const allow = sockets === 'allowed' ? "echo '0 0' > /proc/sys/net/ipv4/ping_group_range" : ':'
  const script = `PATH="$PATH:/usr/sbin:/sbin" ip link set lo up && ${allow} && PATH=${bin} exec "$@"`
  const argument = JSON.stringify([check, abortAfterMs ?? null, ...addresses])
  const output = execFileSync('unshare', ['-rn', 'sh', '-c', script, 'sh', process.execPath, PROGRAM, argument])
  return JSON.parse(output.toString()) as readonly ProbeResult[]
}

inNamespace('an icmp check', () => {
  const reply = { outcome: 'success', reason: 'echo reply' }

  test('succeeds when the address replies, and fails when there is no route to it', () => {
    expect(ping({ sockets: 'allowed' }, '127.0.0.1', '127.1.2.3', '::1', '192.0.2.1')).toMatchObject([
      reply,
      reply,
      reply,
      { outcome: 'failure', reason: 'network unreachable' },
    ])
  })

  test('an icmp check is sent from its source address, and is inconclusive for a target of the other family', () => {
    const wrongFamily = (reason: string) => ({ outcome: 'inconclusive', reason })
    expect(ping({ sockets: 'allowed', sourceAddress: '127.0.9.9' }, '127.0.0.1', '::1')).toMatchObject([
      reply,
      wrongFamily('the source address 127.0.9.9 cannot reach an IPv6 address'),
    ])
    expect(ping({ sockets: 'allowed', sourceAddress: '::1' }, '::1', '127.0.0.1')).toMatchObject([
      reply,
      wrongFamily('the source address ::1 cannot reach an IPv4 address'),
    ])
  })

  test('an icmp check is inconclusive if the machine does not have its source address', () => {
    expect(ping({ sockets: 'allowed', sourceAddress: '192.0.2.1' }, '127.0.0.1')).toMatchObject([
      { outcome: 'inconclusive', reason: expect.stringMatching(/^the prober has no such source address, and /) },
    ])
  })

  test('uses the ping program if the kernel does not allow an ICMP socket', () => {
    const program = 'test "$*" = "-n -c 1 -W 20 -I 127.0.0.2 127.0.0.1"'
    const circumstances = { sockets: 'forbidden', sourceAddress: '127.0.0.2', program } as const
    expect(ping(circumstances, '127.0.0.1', '127.0.0.9')).toMatchObject([
      reply,
      { outcome: 'failure', reason: 'no echo reply' },
    ])
  })

  test('an icmp check is inconclusive, with the reason, if neither way is permitted', () => {
    const forbidden = 'net.ipv4.ping_group_range does not allow ICMP sockets'
    expect(ping({ sockets: 'forbidden' }, '127.0.0.1')).toMatchObject([
      { outcome: 'inconclusive', reason: `${forbidden}, and ping cannot be started: no such program` },
    ])
    const program = 'echo "ping: socktype: SOCK_RAW" >&2; exit 2'
    expect(ping({ sockets: 'forbidden', program }, '::1')).toMatchObject([
      { outcome: 'inconclusive', reason: `${forbidden}, and ping failed: ping: socktype: SOCK_RAW` },
    ])
  })

  test('takes no longer than its timeout, and ends when it is aborted', () => {
    const program = '/bin/sleep 20'
    expect(ping({ sockets: 'forbidden', program, timeoutMs: 200 }, '127.0.0.1')).toMatchObject([
      { outcome: 'failure', reason: 'no echo reply within 200 ms' },
    ])
    expect(ping({ sockets: 'forbidden', program, abortAfterMs: 50 }, '127.0.0.1')).toMatchObject([
      { outcome: 'inconclusive', reason: 'the prober is stopping' },
    ])
  })
})

describe('an echo', () => {
  test('an echo request has its type and number 1; the kernel fills in the rest', () => {
    expect(composeEchoRequest(4, Buffer.from('ab')).toString('hex')).toBe('08000000000000016162')
    expect(composeEchoRequest(6, Buffer.from('ab')).toString('hex')).toBe('80000000000000016162')
  })

  test('an echo reply is recognised by its type and payload', async () => {
    const reply = Buffer.from('00001234000700016162', 'hex')
    expect(isEchoReply(4, reply, Buffer.from('ab'))).toBe(true)
    expect(isEchoReply(6, reply, Buffer.from('ab'))).toBe(false)
    expect(isEchoReply(4, reply, Buffer.from('ac'))).toBe(false)
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 12 }), (octets) => {
        expect(isEchoReply(4, Buffer.from(octets), Buffer.from('payload of a probe'))).toBe(false)
      }),
    )
  })
})
