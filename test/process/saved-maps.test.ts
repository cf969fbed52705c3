import { execFileSync } from 'node:child_process'
import { existsSync, readdirSync, rmSync, statSync, truncateSync, utimesSync } from 'node:fs'
import { join } from 'node:path'
import { stampOf } from '@windrose/config'
import { eventually } from '../support/processes.ts'
import { startServer } from '../support/server.ts'

const CONFIG = `
sites: { fra: { at: [50.11, 8.68] }, iad: { at: [38.95, -77.45] } }
services: { web: { policy: nearest, checks: [], pools: { fra: [127.0.0.1], iad: [127.0.0.2] } } }
zones: { gslb.example: { records: zone, steer: { www: web } } }
geo: { databases: [feed.csv] }
health: { control: [] }
server: { resolvers: ["127.0.0.1:1"] }
`
const zone = '@ 60 IN SOA ns hostmaster 1 1h 15m 1w 30s\n  60 IN NS ns\nns 60 IN A 192.0.2.53\n'
const feed = (country: string): string => `81.2.69.0/24,${country},,\n`

test('a restart uses the saved client map, unless it is damaged or the database is another under the same name', async () => {
  const server = await startServer({ 'windrose.yaml': CONFIG, zone, 'feed.csv': feed('DE') })
  const folder = join(server.folder, 'state/client-maps')
  const database = join(server.folder, 'feed.csv')
  const saved = () =>
    readdirSync(folder).flatMap((name) => {
      const found = name.includes('.new-') ? undefined : statSync(join(folder, name), { throwIfNoEntry: false })
      return found ? [{ file: join(folder, name), size: found.size, changedAt: found.ctimeMs }] : []
    })
  const dig = ['@127.0.0.1', '-p', `${server.port}`, 'www.gslb.example', '+short', '+subnet=81.2.69.0/24']
  const restartAndAsk = async (change: () => unknown = () => undefined): Promise<string> => {
    await server.halt()
    await change()
    await server.start()
    return execFileSync('dig', dig, { encoding: 'utf8' }).trim()
  }
  // Both databases have the same size, inode and time of modification.
  const placeIn = (country: string) => () => {
    server.write('feed.csv', feed(country))
    utimesSync(database, 1e9, 1e9)
    return eventually(() => stampOf(database), Boolean)
  }
  try {
    const empty = () => rmSync(folder, { recursive: true, force: true })
    expect(await restartAndAsk(() => placeIn('DE')().then(empty))).toBe('127.0.0.1')
    const [first] = await eventually(
      () => (existsSync(folder) ? saved() : []),
      ({ length }) => length === 1,
    )

    expect(await restartAndAsk()).toBe('127.0.0.1')
    server.write('moved.yaml', CONFIG.replace('50.11', '10.11'))
    expect((await server.verb('plan', join(server.folder, 'moved.yaml'), '--json')).output).toMatch(/"changed": ?true/)
    expect(saved()).toEqual([first])

    expect(await restartAndAsk(() => truncateSync(first.file, first.size - 100))).toBe('127.0.0.1')
    await eventually(saved, ([file]) => file?.size === first.size)

    expect(await restartAndAsk(placeIn('US'))).toBe('127.0.0.2')
    await eventually(saved, (all) => all.length === 1 && all[0].file !== first.file)
  } finally {
    await server.stop()
  }
})
