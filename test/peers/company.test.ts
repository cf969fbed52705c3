/** A day at examples/company, as its clients see it through Unbound. The tests are its phases, and run in order. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { parse } from 'yaml'
import { type Answer, askAs, type Client, type Departures, listClients, watchDepartures } from '../company/clients.ts'
import { Company } from '../company/company.ts'
import { EXAMPLE, readInventory, SITES } from '../company/inventory.ts'
import { applyTeams } from '../company/machines.ts'
import { Lab } from '../manual/lab/lab.ts'
import { eventually } from '../support/processes.ts'
import { describeAsRoot } from '../support/veth.ts'

const inventory = readInventory()
const clients = listClients(inventory)
/** These services answer with all sites, so their clients have no site to keep. */
const SPREAD = ['fonts', 'mail']
/** A manual failover waits for another round of probes (EC14). */
const MANUAL = ['orders', 'orders-db']
const LONG_MS = 900_000

const nameOf = ({ service, country, type }: Client): string => `${service} ${country} ${type}`
const poolsOf = ({ endpoints, result }: Answer): string =>
  [...new Set(endpoints.map(({ pool }) => pool))].join() || result

/** In this company, every pool with two machines or more has enough endpoints up while one restarts. */
function keepsEnough(pool: string): boolean {
  return inventory.endpoints.filter((endpoint) => endpoint.pool === pool && endpoint.type === 'A').length >= 2
}

/** The wiki runs only there, and a fence keeps the European clients of payments there. */
function needsFrankfurt({ service, country }: Client): boolean {
  return service === 'wiki' || (service === 'payments' && ['DE', 'GB'].includes(country))
}

describeAsRoot('the company', () => {
  let lab: Lab
  let company: Company
  let usual: Answer[]
  let fire: { from: number; to: number; pagesBefore: number }
  let stopWatching: (() => Promise<Departures>) | undefined

  const isLiving = ({ addresses }: Answer): boolean =>
    addresses.length > 0 && addresses.every((address) => company.conditionAt(address) === 'healthy')

  const findUnserved = async (some: readonly Client[], at?: string): Promise<string[]> =>
    (await askAs(inventory, some, at))
      .filter((answer) => !isLiving(answer))
      .map((answer) => `${nameOf(answer)}: ${poolsOf(answer)}`)

  const untilServed = (some: readonly Client[], at?: string) =>
    eventually(
      () => findUnserved(some, at),
      (unserved) => unserved.length === 0,
    )

  /** The pools that a server has drained by its own decision, to wait for a manual failback. */
  const heldBy = (server: string): string[] =>
    lab
      .on(server)
      .read('/run/lab/windrose.log')
      .split('\n')
      .filter((line) => line.includes('"failback_waits"'))
      .map((line) => JSON.parse(line).pool)

  beforeAll(async () => {
    lab = new Lab()
    company = new Company(lab)
    await company.start({ hasTeams: false })
    usual = await askAs(inventory, clients)
  }, LONG_MS)

  afterAll(async () => {
    await stopWatching?.()
    await company.close()
    await lab.close()
  })

  test('every client begins with living addresses, and two servers choose the same sites', async () => {
    expect(usual.filter((answer) => !isLiving(answer)).map(nameOf)).toEqual([])
    const format = (answers: Answer[]): string[] =>
      answers
        .filter(({ service }) => !SPREAD.includes(service))
        .map((answer) => `${nameOf(answer)}: ${poolsOf(answer)}`)
    expect(format(usual)).toEqual(
      expect.arrayContaining(['web DE A: web/fra', 'web US AAAA: web/iad', 'web JP A: web/sin']),
    )
    expect(format(await askAs(inventory, clients, SITES[2]!.ipv4))).toEqual(format(usual))
  })

  test(
    'three deploys of every service move no client whose pool keeps enough endpoints up',
    async () => {
      const watched = usual.filter((answer) => !SPREAD.includes(answer.service) && keepsEnough(poolsOf(answer)))
      expect(watched.length).toBeGreaterThan(clients.length / 2)
      const pools = new Set(company.select('all').map(({ endpoint }) => endpoint.pool))
      const deployed = Promise.all(
        [...pools].map(async (pool) => {
          for (let round = 0; round < 3; round++) await company.deploy(pool)
        }),
      )
      const moves = new Map<string, string>()
      while ((await Promise.race([deployed, pause(2000, 'running')])) === 'running') {
        for (const [i, answer] of (await askAs(inventory, watched)).entries()) {
          const from = poolsOf(watched[i]!)
          if (poolsOf(answer) !== from) moves.set(`${from} to ${poolsOf(answer)}`, from)
        }
      }
      expect([...moves].flatMap(([move, from]) => (keepsEnough(from) ? move : [])).sort()).toEqual([])
    },
    LONG_MS,
  )

  test('the deploys page nobody for those pools, and leave none waiting for a manual failback', () => {
    const paged = company
      .pages()
      .filter(({ kind }) => kind === 'site_down')
      .flatMap(({ incident }) => incident.services.map(({ service }) => `${service}/${incident.site}`))
    const held = SITES.flatMap(({ server }) => heldBy(server))
    expect({ paged: [...new Set(paged)].filter(keepsEnough).sort(), held }).toEqual({ paged: [], held: [] })
  })

  test(
    'after Frankfurt has burnt, every client who can have a living address has one',
    async () => {
      const lucky = clients.filter((client) => !needsFrankfurt(client))
      const watched = lucky.filter(({ service }) => !SPREAD.includes(service) && keepsEnough(`${service}/fra`))
      stopWatching = watchDepartures(inventory, watched, 'fra', SITES[1]!.ipv4)
      const from = Date.now()
      const pagesBefore = company.pages().length
      await company.burn('fra')
      fire = { from, to: Date.now(), pagesBefore }
      // Pushes that cannot arrive are not votes, so only the probed endpoints are sure to go down.
      const probed = company
        .select('fra')
        .filter(({ endpoint }) => endpoint.checks.every(({ type }) => type !== 'push'))
      const ids = new Set(probed.map(({ endpoint }) => endpoint.id))
      const findLiving = async (): Promise<string[]> =>
        (await company.fleet.statuses()).flatMap(({ endpoints }) =>
          endpoints.flatMap(({ id, checks }) => (ids.has(id) && checks !== 'down' ? id : [])),
        )
      await eventually(findLiving, (living) => living.length === 0)
      // Once the server knows, only caches may delay a client. The flapping of the deploys must not.
      expect(
        await findUnserved(
          lucky.filter(({ service }) => service !== 'invoices' && !MANUAL.includes(service)),
          SITES[1]!.ipv4,
        ),
      ).toEqual([])
      await untilServed(lucky)
      const stranded = await askAs(inventory, clients.filter(needsFrankfurt))
      expect(new Set(stranded.map(poolsOf))).toEqual(new Set(['wiki/fra', 'payments/fra']))
    },
    LONG_MS,
  )

  test('the server in Singapore still votes, has left Frankfurt too, and follows a drain', async () => {
    const web = clients.filter(({ service }) => service === 'web')
    await untilServed(web, SITES[2]!.ipv4)
    await eventually(
      async () =>
        (await company.fleet.statuses()).flatMap(({ servers }) =>
          servers.flatMap(({ name, state }) => (state === 'voting' ? name : [])),
        ),
      (voting) => voting.sort().join() === 'ns2,ns2,ns3,ns3',
    )
    await lab.on('ns2').run('windrose drain web/sin --reason maintenance')
    await eventually(
      async () => (await askAs(inventory, web, SITES[2]!.ipv4)).map(poolsOf),
      (pools) => pools.every((pool) => pool === 'web/iad'),
    )
  })

  test('the pages of the fire name every service, and the clients without an address', async () => {
    const services = new Set(company.select('fra').map(({ endpoint }) => endpoint.service))
    const wanted = [...services].flatMap((service) => (keepsEnough(`${service}/fra`) ? `down ${service}` : []))
    const findUntold = (): string[] => {
      const pages = company
        .pages()
        .slice(fire.pagesBefore)
        .filter(({ subject }) => subject === 'fra')
      const told = pages.flatMap(({ harms }) =>
        harms.flatMap(({ kind, service, isNew }) => (isNew ? `${kind} ${service}` : [])),
      )
      return [...wanted, 'no_address wiki', 'no_address payments'].filter((harm) => !told.includes(harm))
    }
    await eventually(
      async () => findUntold(),
      (untold) => untold.length === 0,
    )
  })

  test(
    'the report has the times that the clients saw, also on the server that burnt',
    async () => {
      const departures = [...(await stopWatching!())]
      expect(departures.length).toBeGreaterThan(15)
      await company.rebuild('fra')
      const findWrong = async (server: string): Promise<string[]> => {
        const report = await company.fleet.report(server, 'web', 'fra').catch(() => undefined)
        return departures.flatMap(([service, seen]) => {
          const outages = report?.services.find((affected) => affected.service === service)?.outages ?? []
          const isRight = outages.some(
            ({ began, left, ended }) => ended && left && meets(began, fire) && meets(left, seen),
          )
          return isRight
            ? []
            : `${service}: ${JSON.stringify({ outages, seen: new Date(seen.from), fire: new Date(fire.from) })}`
        })
      }
      for (const server of ['iad', 'fra'])
        await eventually(
          () => findWrong(server),
          (wrong) => wrong.length === 0,
        )
    },
    LONG_MS,
  )

  const platform = readFileSync(join(EXAMPLE, 'gslb.yaml'), 'utf8')
  const applyPlatform = 'windrose apply gslb/gslb.yaml --yes'

  test(
    'five teams take over their services, which keep their answers, leases and drains',
    async () => {
      await eventually(
        () => company.fleet.statuses(),
        (all) => all.length === SITES.length,
      )
      lab.on('operator').merge('gslb/gslb.yaml', { teams: parse(platform).teams })
      await lab.on('ns2').run('windrose drain web/sin --reason maintenance')
      // Pools return by themselves after a while, which would look like a change.
      const watched = clients.filter(
        ({ service, country }) => country === 'JP' && ['web', 'render', 'api'].includes(service),
      )
      const ask = async (): Promise<string> => (await askAs(inventory, watched, SITES[1]!.ipv4)).map(poolsOf).join()
      const before = await ask()
      expect(before).toMatch(/web\/(fra|iad).*api\/sin.*render\/sin/)
      const moved = (async () => {
        await lab.untilShown('operator', applyPlatform, /: applied/)
        await applyTeams(lab)
        lab.on('operator').write('gslb/gslb.yaml', platform)
        await lab.on('operator').run(applyPlatform)
      })()
      const seen = new Set([before])
      while ((await Promise.race([moved, pause(200, 'running')])) === 'running') seen.add(await ask())
      expect([...seen.add(await ask())]).toEqual([before])
      await untilServed(clients)
      const undrain = (team: string) => lab.on('operator').shell(`windrose undrain web/sin --token-file ${team}.token`)
      expect([(await undrain('media')).code === 0, (await undrain('shop')).code === 0]).toEqual([false, false])
      await lab.on('operator').run('windrose undrain web/sin')
    },
    LONG_MS,
  )
})

/** Whether the bounds in a report come within 2 s of a time that was seen. */
function meets({ earliest, latest }, { from, to = Number.POSITIVE_INFINITY }): boolean {
  return Date.parse(earliest) <= to + 2000 && Date.parse(latest) >= from - 2000
}
