import { spawn } from 'node:child_process'
import { createSocket } from 'node:dgram'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { composeMessage, type Name, queryMessage, Rtype, readName } from '@windrose/dns'
import { median } from '../measure/statistics.ts'
import { endProcess, untilAnswering } from '../peers/peer.ts'
import { serveCommand, writeWindroseFiles } from '../peers/windrose.ts'
import { WORLD, ZONE } from '../world/world.ts'
import { type Bench, type Suite, takePort } from './bench.ts'

const HANGS = 10

/** Measures how long clients wait when the only UDP thread hangs: until it is noticed, and until they are answered again. */
export const hang: Suite = async (bench) => {
  const noticed: number[] = []
  const answered: number[] = []
  for (let i = 0; i < HANGS; i++) {
    bench.say(`a thread that hangs, ${i + 1} of ${HANGS}`)
    // The server looks at its threads at regular times after the start.
    const times = await hangOnce(bench, (i / HANGS) * 1000)
    noticed.push(times.noticed)
    answered.push(times.answered)
  }
  const row = (what: string, of: number[]): string[] => [what, median(of).toFixed(2), Math.max(...of).toFixed(2)]
  return {
    title: 'A thread that hangs',
    text: `A query puts the only UDP thread into an endless loop: seconds from this query to the server's log message, and to the next
answer; ${HANGS} servers.`,
    columns: ['until', 'median s', 'slowest s'],
    rows: [row('noticed', noticed), row('clients are answered', answered)],
    goals: [
      { what: 'a thread that hangs: until noticed, slowest', value: Math.max(...noticed), max: 2, unit: ' s' },
      { what: 'a thread that hangs: until answers, slowest', value: Math.max(...answered), max: 2, unit: ' s' },
    ],
  }
}

async function hangOnce({ folder }: Bench, afterMs: number): Promise<{ noticed: number; answered: number }> {
  const port = takePort()
  const place = { folder: join(folder, `hang-${port}`), port, database: '' }
  writeWindroseFiles({ ...WORLD, names: 10 }, place)
  const { program, args } = serveCommand(place)
  const child = spawn(program, ['--import', FAULTS, ...args], { stdio: ['ignore', 'ignore', 'pipe'] })
  const target = { address: '127.0.0.1', port }
  try {
    const noticed = new Promise<number>((resolve) => {
      child.stderr.on('data', (lines: Buffer) => {
        if (lines.includes('"thread_failed"')) resolve(performance.now())
      })
    })
    await untilAnswering(child, target)
    await pause(afterMs)
    const socket = createSocket('udp4')
    const start = performance.now()
    await new Promise((resolve) => socket.send(QUERY, port, target.address, resolve))
    socket.close()
    await untilAnswering(child, target)
    const answered = performance.now()
    return { noticed: ((await noticed) - start) / 1000, answered: (answered - start) / 1000 }
  } finally {
    await endProcess(child)
  }
}

/** Makes a server hang at names that begin with `hangs`. */
const FAULTS = new URL('../../../test/support/fatal-name.mjs', import.meta.url).href
const QUERY = composeMessage(queryMessage({ qname: readName(`hangs.${ZONE}.`) as Name, qtype: Rtype.A }))
