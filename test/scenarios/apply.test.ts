import { readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { openBrowser } from '../../bench/src/measure/open-browser.ts'
import { findBarriers, keepPicture, signIn, textOf } from '../support/browser.ts'
import { addresses, dig } from '../support/dig.ts'
import { eventually } from '../support/processes.ts'
import { startServer } from '../support/server.ts'
import { ZONE } from '../support/zone.ts'

const fleet = (address: string): string => `
sites: { fra: { at: [50.11, 8.68] } }
services: { web: { policy: all, pools: { fra: [${address}] } } }
zones: { gslb.example: { records: gslb.example.zone, steer: { www: web } } }
`

test('an applied file is served, outlasts a restart, shows in history and the dashboard, and is rolled back', async () => {
  const server = await startServer({
    'windrose.yaml': `revisions: on\nhealth: { control: [] }${fleet('192.0.2.1')}`,
    'gslb.example.zone': ZONE,
    'laptop/new.yaml': fleet('192.0.2.2'),
    'laptop/gslb.example.zone': ZONE,
  })
  const browser = await openBrowser()
  const answer = async () => addresses(await dig('127.0.0.1', server.port, 'www.gslb.example'))
  try {
    const applied = await server.verb('apply', join(server.folder, 'laptop/new.yaml'), '--yes', '--reason', 'new rack')
    expect(applied).toMatchObject({ code: 0, output: expect.stringMatching(/rollout \w+: applied/) })
    expect(await answer()).toEqual(['192.0.2.2'])
    await server.halt()
    await server.start()
    expect(await answer()).toEqual(['192.0.2.2'])
    expect((await server.verb('history')).output).toMatch(/apply \w+ by .*: new rack\n +applied\n +\S/)

    const back = await server.verb('rollback', '--yes')
    expect(back).toMatchObject({ code: 0, output: expect.stringMatching(/rollout \w+: rolled back/) })
    expect(await answer()).toEqual(['192.0.2.1'])

    const page = await browser.newPage()
    await signIn(page, server)
    page.setDefaultTimeout(120_000)
    await page.goto(`${server.api}/#fleet`)
    const entry = page.locator('li', { hasText: 'new rack' })
    await entry.locator('summary').click()
    expect(await textOf(entry)).toMatch(/applied.*192\.0\.2\.2/s)
    expect(await findBarriers(page)).toEqual([])
    await keepPicture(page, 'revisions')
  } finally {
    await browser.close()
    await server.stop()
  }
}, 600_000)

test('a server with the included database plans no change for its own file, and refuses to apply a broken guarantee', async () => {
  const same = `geo: {}
sites: { fra: { country: DE }, iad: { country: US } }
services: { web: { policy: nearest, pools: { fra: [192.0.2.1], iad: [192.0.2.2] } } }
zones: { gslb.example: { records: gslb.example.zone, steer: { www: web } } }
`
  const server = await startServer({
    'windrose.yaml': `revisions: on\nhealth: { control: [] }\n${same}`,
    'gslb.example.zone': ZONE,
    'same.yaml': same,
    'broken.yaml': `${same}guarantees: [{ clients: ["country:DE"], served_by: [fra] }]\n`,
  })
  try {
    // From now on, threads run from the server's own copy of the program, which has the database too.
    await eventually(
      () => readdirSync(join(server.folder, 'state')).join(),
      (names) => names.includes('program'),
    )
    const { output } = await server.verb('plan', join(server.folder, 'same.yaml'), '--json')
    expect(JSON.parse(output)).toMatchObject({ changed: false, settings: [] })
    const broken = join(server.folder, 'broken.yaml')
    expect(await server.verb('apply', broken, '--yes')).toMatchObject({
      code: 1,
      output: expect.stringContaining(`${broken}:5:14: guarantees[0]: Germany goes to iad when fra is down`),
    })
  } finally {
    await server.stop()
  }
})

test("a plan from a folder that was never pulled names the colleague's change that it undoes, and apply needs --force", async () => {
  const server = await startServer({
    'windrose.yaml': `revisions: on\nhealth: { control: [] }${fleet('192.0.2.1')}`,
    'gslb.example.zone': ZONE,
    'bob/gslb.example.zone': ZONE,
    'ann/gslb.example.zone': `${ZONE}\nproof 60 TXT "ann"\n`,
  })
  const run = async (verb: string, who: string, pool: string, ...more: string[]): Promise<string> => {
    const file = join(server.folder, who, 'gslb.yaml')
    writeFileSync(file, fleet(pool))
    const result = await server.verb(verb, file, ...more)
    expect(result).toMatchObject({ code: 0 })
    return result.output
  }
  const canary =
    /undoes changes of apply \w+ by .+: canary \(from .*bob.gslb.yaml\)\n +endpoint web.fra.192.0.2.2 removed/
  try {
    expect(await run('apply', 'bob', '192.0.2.1, 192.0.2.2', '--yes', '--reason', 'canary')).toContain('checks agree')
    expect(await run('plan', 'bob', '192.0.2.1')).not.toContain('undoes')
    expect(await run('plan', 'ann', '192.0.2.1, 192.0.2.2, 192.0.2.3')).not.toContain('undoes')
    expect(await run('plan', 'ann', '192.0.2.1, 192.0.2.3', '--markdown')).toMatch(canary)
    expect(await server.verb('apply', join(server.folder, 'ann', 'gslb.yaml'), '--yes')).toMatchObject({
      code: 1,
      output: expect.stringMatching(/not applied: .* would undo apply \w+ by .+: canary .*--force/),
    })
    expect(await run('apply', 'ann', '192.0.2.1', '--yes', '--force', '--reason', 'proof')).toMatch(canary)
    expect(await run('plan', 'bob', '192.0.2.1')).toMatch(/undoes .*: proof .*\n +record proof.* TXT 60 "ann" removed/)
    await server.verb('rollback', '--yes')
    expect(await run('plan', 'ann', '192.0.2.1')).toContain('undoes changes of rollback')
  } finally {
    await server.stop()
  }
}, 600_000)
