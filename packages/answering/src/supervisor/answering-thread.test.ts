import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { createGains, type Snapshot } from '@windrose/nameserver'
import { createSiteShares } from '@windrose/steering'
import { linkZones } from '@windrose/zone'
import { QueryRing } from '../query-log/query-ring.ts'
import { WorkerCell } from '../threads/worker-cells.ts'
import { AnsweringThread } from './answering-thread.ts'
import { watchHeartbeats } from './thread-supervisor.ts'

const protection = { gains: createGains(1), cookieSecret: new Uint8Array(16) }
const SNAPSHOT = { services: [], zones: linkZones([]), shares: createSiteShares(0) } as unknown as Snapshot

describe('answering threads', () => {
  const folder = mkdtempSync(join(tmpdir(), 'windrose-thread-'))
  afterAll(() => rmSync(folder, { recursive: true, force: true }))

  function threadOf(source: string, died: (message: string) => void): AnsweringThread {
    const file = join(folder, 'entry.mjs')
    writeFileSync(file, source)
    return new AnsweringThread({
      name: 'test',
      file: pathToFileURL(file),
      own: {},
      protection,
      events: { died, log: () => undefined },
    })
  }

  test('an answering thread that fails is reported with its last error, and can still be stopped', async () => {
    const words: string[] = []
    const thread = threadOf("throw new Error('a packet too strange')", (message) => words.push(message))
    await expect(thread.start(SNAPSHOT)).rejects.toThrow('a packet too strange')
    expect(words).toHaveLength(1)
    expect(words[0]).toContain('a packet too strange')
    await thread.stop(1000)
  })

  test('failed sends and lost lines of the query log are counted beyond 2^31 and 2^32', () => {
    const thread = threadOf('', () => undefined)
    for (let i = 1; i <= 10; i++) {
      thread.cells[WorkerCell.sendFailures] += 1e9
      new QueryRing(thread.queries).lose(2e9)
      expect(thread.readLosses()).toEqual({ sendFailures: i * 1e9, unlogged: i * 2e9 })
    }
  })

  test('an answering thread that is abandoned is reported like one that failed', async () => {
    let hear: (message: string) => void
    const reported = new Promise<string>((resolve) => {
      hear = resolve
    })
    const source =
      "import { parentPort } from 'node:worker_threads'; parentPort.postMessage({ kind: 'listening' }); setInterval(() => 0, 1000)"
    const thread = threadOf(source, (message) => hear(message))
    await thread.start(SNAPSHOT)
    thread.abandon('nobody needs it')
    expect(await reported).toBe('nobody needs it (exit code 1)')
    await thread.stop(1000)
  })

  test('an answering thread that hangs is noticed within two seconds, and one that seldom gets CPU time is not ended', async () => {
    const beating = (everyMs: number, then = '') => `
      import { parentPort } from 'node:worker_threads'
      parentPort.once('message', ({ cells }) => {
        cells[7] = 1
        parentPort.postMessage({ kind: 'listening' })
        setInterval(() => cells[2]++, ${everyMs})
        ${then}
      })`
    let hear: (message: string) => void
    const reported = new Promise<string>((resolve) => {
      hear = resolve
    })
    const starved = threadOf(beating(500), () => hear('the starved one is gone'))
    await starved.start(SNAPSHOT)
    const hanging = threadOf(beating(100, 'setTimeout(() => { for (;;); }, 300)'), (message) => hear(message))
    await hanging.start(SNAPSHOT)
    const end = watchHeartbeats([starved, hanging])
    expect(await reported).toBe('did not respond for 1.5 s (exit code 1)')
    end()
    await starved.stop(0)
  })
})
