import { readName } from '@windrose/dns'
import { noticesOf } from '../../evidence/notice.ts'
import { beginHistory, faultStep } from '../../history.ts'
import { layoutOf } from '../../layout.ts'
import { play } from '../../play.ts'
import { ZONE } from '../../world/configuration.ts'
import { checkNameServers } from '../pipelines/name-servers.ts'

const QUERY = { resolver: Uint8Array.of(203, 0, 113, 1), qname: readName(`www.${ZONE}.`), weight: 1, tookMs: 0 }

/**
 * Plays two servers whose port 53 is closed from `closedAtMs` on. With `isOnlyPath`, that stops only the queries of each to the other.
 * Returns the kinds of the messages about name servers.
 */
async function toldOf(closedAtMs: number, isOnlyPath = false): Promise<string[]> {
  const history = beginHistory(1, layoutOf(['ams', 'ord'], { isSigned: true }), 130_000)
  history.settings.more['notify'] = [{ url: 'http://pager.invalid/' }]
  checkNameServers(history)
  let isClosed = closedAtMs === 0
  history.preparations.push(({ network }) => {
    const find = network.findNameServer
    network.findNameServer = (address, from) => {
      const server = find(address, from)
      return !isClosed || (isOnlyPath && server === from) ? server : undefined
    }
  })
  if (isOnlyPath)
    history.steps.push({
      atMs: 45_000,
      text: 'resolvers ask both servers',
      run: ({ servers }) => {
        for (const { dns } of servers) dns.samples = [QUERY]
      },
    })
  let told: string[] = []
  history.steps.push(
    {
      atMs: closedAtMs,
      text: 'port 53 is closed',
      run: () => {
        isClosed = true
      },
    },
    faultStep({ kind: 'killed', at: 'ns1' }, 29_000, 3000),
    faultStep({ kind: 'killed', at: 'ns2' }, 29_000, 3000),
    {
      atMs: 125_000,
      text: 'port 53 is open',
      run: (world) => {
        told = noticesOf(world).flatMap(({ kind }) => (kind.startsWith('name_server') ? kind : []))
        isClosed = false
      },
    },
  )
  expect((await play(history)).breach).toBeUndefined()
  return told
}

test('A10: a fleet that has never reached its name servers tells nobody', async () => {
  expect(await toldOf(0)).toEqual([])
})

test('A10: a fleet that restarts behind a new firewall remembers that it reached its name servers, and pages once', async () => {
  expect(await toldOf(30_000)).toEqual(['name_servers_unreachable'])
})

test('A10: two servers that lose only the queries of each other page nobody while resolvers ask them', async () => {
  expect(await toldOf(30_000, true)).not.toContain('name_servers_unreachable')
})
