import { beginHistory, faultStep } from '../../history.ts'
import { addressAt, layoutOf } from '../../layout.ts'
import { play } from '../../play.ts'
import { ZONE } from '../../world/configuration.ts'
import { FLEET } from '../../world/faults.ts'
import { ask, call, read } from '../../world/user.ts'
import { passDays } from './days.ts'
import { EndpointFile } from './files.ts'
import { Lists } from './lists.ts'
import { Machines } from './machines.ts'
import { SrvName } from './srv-names.ts'
import { Updates } from './updates.ts'

/** Plays a written history, and returns what the judges have against it. */
async function breachOf(seconds, write, sites = ['ams', 'ord']) {
  const history = { ...beginHistory(1, layoutOf(sites, { isSigned: false }), 0), endMs: seconds * 1000 }
  write(history, (fault, atMs, forMs) => history.steps.push(faultStep(fault, atMs, forMs)))
  const { breach } = await play(history)
  return breach && `${breach.promise} at ${breach.at}: ${breach.text}`
}

describe('leases', () => {
  test('a machine that falls silent leaves, and one that renews stays', async () => {
    const breach = await breachOf(50, (history) => {
      const machines = new Machines(history, { site: 'ams', isChecked: true }, 12_000)
      machines.register(5000, 0, 'ns1', 'at all servers in turn')
      machines.register(5000, 1, 'ns2')
      machines.fallSilent(12_000, 1)
    })
    expect(breach).toBeUndefined()
  })

  test('the last machine of a pool stays for clients that may use no other site, also after a short failure', async () => {
    const breach = await breachOf(100, (history, fail) => {
      const machines = new Machines(history, { site: 'ams', isChecked: true, hasOtherSite: true }, 12_000)
      machines.register(5000, 0, 'ns1')
      machines.fallSilent(25_000, 0)
      fail({ kind: 'sick', at: machines.pool.living[0] }, 60_000, 12_000)
    })
    expect(breach).toBeUndefined()
  })

  test('a site whose dead machine removes itself at once is still paged', async () => {
    const texts = []
    await breachOf(45, (history, fail) => {
      const machines = new Machines(history, { site: 'ams', isChecked: true })
      machines.register(5000, 0, 'ns1')
      fail({ kind: 'dead', at: 'ams' }, 20_000)
      history.judges.push(async (world) => {
        const { incidents = [] } = (await read(world, world.server('ns1'), 'GET /api/v1/status'))?.body ?? {}
        const path = `services/${machines.pool.name}/pools/ams/endpoints/${machines.pool.living[0]}`
        if (incidents.length > 0) void call(world, world.server('ns1'), { method: 'DELETE', path })
        texts.splice(0, texts.length, ...world.outside.notices.map(({ body }) => body.text))
      })
    })
    expect(texts).toEqual([expect.stringContaining('site ams is down')])
  })

  test('they outlast the site of the server that took them', async () => {
    const breach = await breachOf(60, (history, fail) => {
      new Machines(history, { site: 'ord', isChecked: true }, 12_000).register(5000, 0, 'ns1')
      fail({ kind: 'burn', at: 'ams' }, 20_000)
    })
    expect(breach).toBeUndefined()
  })

  test('a server whose clock is behind does not end them on the others', async () => {
    const breach = await breachOf(40, (history, fail) => {
      new Machines(history, { site: 'ams' }, 12_000).register(5000, 0, 'ns1')
      fail({ kind: 'clock', at: 'ns1', skewMs: -900_000 }, 16_000)
    })
    expect(breach).toBeUndefined()
  })

  test('they are in force again when a clock that was ahead is corrected', async () => {
    const breach = await breachOf(35, (history, fail) => {
      new Machines(history, { site: 'ams' }, 600_000).register(5000, 0, 'ns1')
      fail({ kind: 'clock', at: 'ns2', skewMs: 2 * 86_400_000 }, 16_000, 5000)
    })
    expect(breach).toBeUndefined()
  })
})

describe('lists', () => {
  test('healthy endpoints stay for the grace period when dead ones replace them', async () => {
    const breach = await breachOf(55, (history) => {
      const lists = new Lists(history, { site: 'ams', isChecked: true })
      lists.list(5000, 'ns1', lists.pool.living.slice(0, 2))
      lists.list(24_000, 'ns1', lists.pool.dead)
    })
    expect(breach).toBeUndefined()
  })

  test('an empty listing of a site has its grace period, although its server has missed the listing before', async () => {
    const breach = await breachOf(65, (history, fail) => {
      const lists = new Lists(history, { site: 'ams' }, true)
      lists.list(5000, 'ns1', lists.pool.living.slice(0, 3))
      fail({ kind: 'stopped', at: 'ns2' }, 15_000, 35_000)
      lists.list(26_000, 'ns1', lists.pool.living.slice(3, 4))
      fail({ kind: 'storeless', at: FLEET }, 49_000, 5000)
      lists.list(52_000, 'ns2', [])
    })
    expect(breach).toBeUndefined()
  })

  test('a refused entry in the listing of a site is a problem that names the source', async () => {
    const breach = await breachOf(20, (history) => {
      const lists = new Lists(history, { site: 'ams' }, true)
      lists.list(5000, 'ns1', lists.pool.living.slice(0, 1))
      lists.listMistake(10_000, 'ns1')
    })
    expect(breach).toBeUndefined()
  })

  test('UPDATEs of different addresses all count, also those at servers that shared no store', async () => {
    const breach = await breachOf(50, (history, fail) => {
      const updates = new Updates(history, { site: 'ams' })
      updates.add(5000, 0, 'ns1')
      fail({ kind: 'storeless', at: FLEET }, 15_000, 15_000)
      updates.add(20_000, 1, 'ns1')
      updates.delete(22_000, 0, 'ns1')
      updates.add(24_000, 2, 'ns2')
    })
    expect(breach).toBeUndefined()
  })

  test('when a check gains a secret, all servers drop the address that nobody has allowed, also after a restart', async () => {
    const seen = []
    let addresses = []
    const breach = await breachOf(60, (history, fail) => {
      const { layout, settings } = history
      addresses = [1, 2].map((host) => addressAt(layout, 'ams', 100, host))
      const [allowed, other] = addresses
      settings.checks.login = settings.checks.tcp
      settings.services.api = { policy: 'all', checks: ['login'], pools: { ams: [] } }
      settings.zone.steer.api = 'api'
      settings.tokens.any = { role: 'register' }
      const step = (atMs, text, run) => history.steps.push({ atMs, text, run })
      const register = (atMs, server, token, address) =>
        step(atMs, `${token} registers ${address}`, (world) => {
          const request = { method: 'PUT', path: `services/api/pools/ams/endpoints/${address}`, token, body: {} }
          void call(world, world.server(server), request).then(({ status }) => seen.push(status))
        })
      const look = (atMs) =>
        step(atMs, 'clients ask', (world) => {
          seen.push(world.servers.map((server) => ask(world, server, 'api').addresses.toSorted().join()))
        })
      register(5000, 'ns1', 'operator', allowed)
      register(6000, 'ns1', 'any', other)
      look(20_000)
      step(21_000, 'the check gains a secret', (world) => {
        world.configure({
          ...settings,
          checks: { ...settings.checks, login: { ...settings.checks.tcp, send: 'AUTH a' } },
        })
        for (const server of world.servers) void call(world, server, { method: 'POST', path: 'reload' })
      })
      fail({ kind: 'killed', at: 'ns2' }, 30_000, 2000)
      register(45_000, 'ns2', 'any', allowed)
      register(46_000, 'ns2', 'any', other)
      look(55_000)
    })
    expect(breach).toBeUndefined()
    const both = addresses.join()
    const [allowed] = addresses
    expect(seen).toEqual([200, 200, [both, both], 200, 403, [allowed, allowed]])
  })

  test('a backup from a time when an endpoint was dead does not take it away', async () => {
    const breach = await breachOf(75, (history, fail) => {
      const machines = new Machines(history, { site: 'ams', isChecked: true })
      for (const host of [0, 1]) machines.register(5000, host, 'ns1')
      fail({ kind: 'sick', at: machines.pool.living[0] }, 15_000, 15_000)
      history.steps.push({ atMs: 28_000, text: 'all is backed up', run: (world) => world.backUp() })
      fail({ kind: 'restored', at: 'ns2' }, 55_000, 3000)
    })
    expect(breach).toBeUndefined()
  })

  test('a backup that is 32 days old does not bring a removed endpoint back', async () => {
    const breach = await breachOf(70, (history, fail) => {
      const machines = new Machines(history, { site: 'ams' })
      machines.register(5000, 0, 'ns1')
      history.steps.push({ atMs: 14_000, text: 'all is backed up', run: (world) => world.backUp() })
      machines.remove(15_000, 0, 'ns1')
      passDays(history, 25_000, 32)
      fail({ kind: 'restored', at: 'ns2' }, 45_000, 3000)
    })
    expect(breach).toBeUndefined()
  })
})

describe('files and SRV names', () => {
  test('the empty file of a new server takes no endpoint away', async () => {
    const breach = await breachOf(85, (history, fail) => {
      new EndpointFile(history, { site: 'ams', isChecked: true }, 2).installWith([])
      fail({ kind: 'wiped', at: 'ns2' }, 20_000, 3000)
      fail({ kind: 'storeless', at: FLEET }, 20_000, 12_000)
    })
    expect(breach).toBeUndefined()
  })

  test('neither does another file, which that server has read before it reached a store', async () => {
    const breach = await breachOf(60, (history, fail) => {
      const file = new EndpointFile(history, { site: 'ams' }, 2)
      file.installWith(file.pool.living.slice(-2))
      fail({ kind: 'wiped', at: 'ns2' }, 20_000, 3000)
      fail({ kind: 'unresolved', at: 'ns2' }, 20_000, 15_000)
    })
    expect(breach).toBeUndefined()
  })

  test('the old file of a new server brings no removed endpoint back', async () => {
    const breach = await breachOf(70, (history, fail) => {
      const file = new EndpointFile(history, { site: 'ams' }, 3)
      file.installWith(file.pool.living.slice(0, 3))
      file.change(12_000, file.pool.living.slice(0, 2))
      fail({ kind: 'wiped', at: 'ns2' }, 30_000, 3000)
    })
    expect(breach).toBeUndefined()
  })

  test('one resolver that says NXDOMAIN takes no endpoint away', async () => {
    const write = (history, fail) => {
      new SrvName(history, { site: 'ams' }, 2).mislead('says NXDOMAIN')
      fail({ kind: 'misled', at: 'ns3' }, 20_000)
    }
    expect(await breachOf(70, write, ['ams', 'ord', 'sin'])).toBeUndefined()
  })

  test('the later priority of an SRV name serves on all servers while the first is dead, although one resolver lies', async () => {
    let answers = []
    let standby = ''
    const write = (history, fail) => {
      const name = new SrvName(history, { site: 'ams', isChecked: true, hasStandby: true, minHealthy: 3 }, 2)
      name.mislead('says NXDOMAIN')
      fail({ kind: 'misled', at: 'ns3' }, 15_000)
      name.change(20_000, name.pool.dead)
      standby = name.pool.standby
      history.judges.push((world) => {
        answers = world.servers.map((server) => ask(world, server, name.pool.name)?.addresses.join())
      })
    }
    expect(await breachOf(55, write, ['ams', 'ord', 'sin'])).toBeUndefined()
    expect(answers).toEqual([standby, standby, standby])
  })

  test('servers warm up a new address together, also across a restart, but not one that a wiped server finds', async () => {
    const seen = new Map()
    const breach = await breachOf(100, (history, fail) => {
      history.settings.rampMs = 40_000
      const name = new SrvName(history, { site: 'ams', isChecked: true, hasFixed: true }, 2)
      name.change(20_000, name.pool.living.slice(0, 3))
      fail({ kind: 'stopped', at: 'ns2' }, 34_000, 1000)
      fail({ kind: 'wiped', at: 'ns2' }, 70_000, 1000)
      history.judges.push((world) => {
        const at = [18, 30, 45, 68, 85].find((seconds) => world.timeline.now >= seconds * 1000 && !seen.has(seconds))
        if (at === undefined) return
        seen.set(at, [])
        for (const server of world.servers) {
          const path = `explain?name=${name.pool.name}.${ZONE}&type=A&client=192.0.2.1`
          void call(world, server, { method: 'GET', path }).then(({ body }) => {
            seen.get(at).push(/ramping up: (\S+)/.exec(JSON.stringify(body))?.[1].split('.')[3] ?? '-')
          })
        }
      })
    })
    expect(breach).toBeUndefined()
    expect([...seen.values()].map((hosts) => hosts.join(''))).toEqual(['--', '33', '33', '--', '--'])
  })

  test('answers that are cut to three, without TCP, keep the last list and are a problem', async () => {
    const breach = await breachOf(55, (history) => {
      new SrvName(history, { site: 'ams' }, 5).fail(20_000, 'cuts answers to three and has no TCP')
    })
    expect(breach).toBeUndefined()
  })
})
