import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { openBrowser } from '../measure/open-browser.ts'
import { median } from '../measure/statistics.ts'
import { windrose } from '../peers/windrose.ts'
import { WORLD } from '../world/world.ts'
import { type Suite, withPeers } from './bench.ts'

const OPENINGS = 20

/** Measures how long the dashboard takes in Chromium, from the address to the complete first view. */
export const dashboard: Suite = (bench) =>
  withPeers(bench, [{ peer: windrose, world: WORLD }], async ([server]) => {
    const { address, port } = server!.target
    const browser = await openBrowser()
    try {
      const times: number[] = []
      for (let i = 0; i < OPENINGS; i++) {
        bench.say(`dashboard, ${i + 1} of ${OPENINGS}`)
        // A new context has an empty cache.
        const context = await browser.newContext()
        const token = readFileSync(join(server!.folder, 'state/token'), 'utf8').trim()
        const headers = { authorization: `Bearer ${token}` }
        await context.request.post(`http://${address}:${port + 1}/api/v1/session`, { headers, data: {} })
        const page = await context.newPage()
        const start = performance.now()
        await page.goto(`http://${address}:${port + 1}`, { waitUntil: 'commit' })
        await page.getByText('Each country or region has the colour').waitFor()
        await page.getByText('Loading').first().waitFor({ state: 'detached' })
        times.push((performance.now() - start) / 1000)
        await context.close()
      }
      const [first, ...later] = times as [number, ...number[]]
      return {
        title: 'The dashboard',
        text: `From the address to the complete first view in Chromium with an empty cache, ${OPENINGS} times. For the first one the server
counts the clients of all countries.`,
        columns: ['first s', 'median s', 'slowest s'],
        rows: [[first, median(later), Math.max(...later)].map((seconds) => seconds.toFixed(2))],
        goals: [{ what: 'from the address to the complete dashboard', value: median(later), max: 1, unit: ' s' }],
      }
    } finally {
      await browser.close()
    }
  })
