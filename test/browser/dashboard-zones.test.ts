import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { openBrowser } from '../../bench/src/measure/open-browser.ts'
import { findBarriers, keepPicture, openView, signIn, textOf, untilHeading } from '../support/browser.ts'
import { dig } from '../support/dig.ts'
import { windrose } from '../support/processes.ts'
import { startServer } from '../support/server.ts'
import { ZONE } from '../support/zone.ts'

test('the dashboard shows serials, transfers and keys, and a zone whose primary is lost first', async () => {
  const cleanUp: (() => unknown)[] = []
  try {
    const keys = mkdtempSync(join(tmpdir(), 'windrose-'))
    cleanUp.push(() => rmSync(keys, { recursive: true }))
    expect(await windrose('keys', 'dnssec', 'generate', 'signed.example', '--dir', keys)).toMatchObject({ code: 0 })
    const tag = Number(/\+(\d+)\.key/.exec(readdirSync(keys).join())![1])
    const start = async (zones: string) => {
      const server = await startServer({ 'windrose.yaml': `health: { control: [] }\nzones:${zones}`, zone: ZONE })
      cleanUp.push(() => server.stop())
      return server
    }
    const open = 'records: zone, secondaries: { allow: [127.0.0.0/8] }'
    const primary = await start(` { transferred.example: { ${open} } }`)
    const server = await start(`
  plain.example: { records: zone }
  signed.example: { ${open}, dnssec: { keys: ${keys} } }
  transferred.example: { records: { primaries: ["127.0.0.1:${primary.port}"] } }`)
    const browser = await openBrowser()
    cleanUp.push(() => browser.close())
    const page = await browser.newPage({ viewport: { width: 1440, height: 500 } })
    page.setDefaultTimeout(120_000)
    await signIn(page, server)

    await openView(page, `${server.api}/#zones`)
    await untilHeading(page, 'Serving 3 zones.')
    const cell = (zone: string, label: string) =>
      textOf(page.locator('tr', { hasText: zone }).locator(`[data-label="${label}"]`))
    for (const zone of ['plain.example', 'signed.example', 'transferred.example']) {
      const { answer } = await dig('127.0.0.1', server.port, zone, 'SOA')
      expect((await cell(zone, 'Serial')).split(/\s/)[0]).toBe(answer[0]!.split(/\s+/).at(-5))
    }
    expect(await cell('plain', 'DNSSEC keys')).toBe('unsigned')
    expect(await cell('signed.example', 'DNSSEC keys')).toMatch(new RegExp(`^CSK ${tag}, active\\s+ECDSAP256SHA256`))
    expect(await cell('signed.example', 'Outgoing transfers')).toBe('on, without TSIG')
    expect(await cell('transferred', 'Source')).toContain(`primary 127.0.0.1 port ${primary.port}`)
    expect(await cell('transferred', 'Serial')).toMatch(/refreshed .+ ago/)

    await primary.halt()
    expect((await server.verb('zone', 'retransfer', 'transferred.example')).code).not.toBe(0)
    await untilHeading(page, 'transferred.example needs attention.')
    expect(await textOf(page.locator('tbody tr').first())).toMatch(/^transferred\.example.+refused/is)
    expect(await findBarriers(page)).toEqual([])
    await keepPicture(page, 'zones')

    // A fleet without teams has no choice of one.
    await page.goto(`${server.api}/#now`)
    await untilHeading(page, 'There are no sites yet.')
    expect(await page.locator('.team').count()).toBe(0)
  } finally {
    for (const step of cleanUp.reverse()) await step()
  }
})
