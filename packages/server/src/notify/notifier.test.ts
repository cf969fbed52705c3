import type { NotifyTarget } from '@windrose/config'
import type { Incident, Told } from '@windrose/fleet'
import { Notifier } from './notifier.ts'

const SLACK: NotifyTarget = { kind: 'url', url: 'https://hooks.example.com/secret', format: 'slack' }
const SECOND = 1000

/** Servers that share what they have sent, and a receiver that may be unreachable. */
class World {
  time = 1_000_000
  incidents: readonly Incident[] = []
  readonly received: string[] = []
  readonly lines: string[] = []
  /** Names of the servers that can reach the receiver. */
  readonly online = new Set(['ns1', 'ns2', 'ns3'])
  readonly alive = ['ns1', 'ns2', 'ns3']
  readonly told = new Map<string, Told>()
  readonly notifiers = new Map(this.alive.map((name) => [name, this.start(name)]))

  start(name: string): Notifier {
    const line = (_: object, message: string) => void this.lines.push(message)
    return new Notifier({
      targets: () => [SLACK],
      fellows: () => ({
        rank: this.alive.indexOf(name),
        told: [...this.told].flatMap(([other, told]) => (other === name ? [] : [told])),
      }),
      publish: (told) => void this.told.set(name, told),
      compose: (incident) => {
        const status = incident.upAt === undefined ? 'down' : 'up'
        return { status, text: incident.site, link: '', incident: undefined as never }
      },
      send: async (_, { status, text }) => {
        if (!this.online.has(name)) throw new Error('no route')
        this.received.push(`${name}: ${text} ${status}`)
      },
      log: { info: line, warn: line, error: line } as never,
      now: () => this.time,
    })
  }

  down(site = 'fra'): void {
    const services = [{ service: 'web', moved: [] }]
    const times = { downAt: this.time, worseAt: this.time, upAt: undefined }
    this.incidents = [{ id: `${site}-${this.time}`, site, services, ...times } as unknown as Incident]
  }

  worsen(): void {
    this.incidents = this.incidents.map((incident) => ({ ...incident, worseAt: this.time }))
  }

  up(): void {
    this.incidents = this.incidents.map((incident) => ({ ...incident, upAt: this.time }))
  }

  async pass(seconds: number): Promise<void> {
    for (const end = this.time + seconds * SECOND; this.time < end; this.time += 2 * SECOND) {
      for (const name of this.alive) {
        this.notifiers.get(name)!.look(this.incidents)
        await new Promise(setImmediate)
      }
    }
  }
}

test('the first server sends one message when an incident begins and one when it is over', async () => {
  const world = new World()
  world.down()
  await world.pass(300)
  world.up()
  await world.pass(300)
  world.down()
  await world.pass(60)
  expect(world.received).toEqual(['ns1: fra down', 'ns1: fra up', 'ns1: fra down'])
})

test('one more message is sent when more services of a site fail later, even if nobody got the first', async () => {
  const world = new World()
  world.down()
  await world.pass(900)
  world.worsen()
  await world.pass(300)
  world.up()
  await world.pass(60)
  world.online.clear()
  world.down('iad')
  await world.pass(900)
  for (const name of world.alive) world.online.add(name)
  world.worsen()
  await world.pass(300)
  expect(world.received).toEqual(['ns1: fra down', 'ns1: fra down', 'ns1: fra up', 'ns1: iad down'])
})

test('the next server sends the message if the first is lost, or cannot reach the receiver', async () => {
  const world = new World()
  world.online.delete('ns1')
  world.down()
  await world.pass(120)
  world.alive.shift()
  world.up()
  await world.pass(120)
  expect(world.received).toEqual(['ns2: fra down', 'ns2: fra up'])
})

test('a server that starts during an incident knows from the others, or from its disk, which messages were sent', async () => {
  const world = new World()
  world.down()
  await world.pass(60)
  const kept = world.told.get('ns1')!
  for (const name of world.alive) world.notifiers.set(name, world.start(name))
  world.told.clear()
  world.notifiers.get('ns3')!.learn(JSON.parse(JSON.stringify(kept)))
  await world.pass(60)
  world.up()
  await world.pass(60)
  expect(world.received).toEqual(['ns1: fra down', 'ns1: fra up'])
})

test('a message that cannot be delivered is tried seven times in five minutes, and then logged as an error', async () => {
  const world = new World()
  world.alive.splice(1)
  world.online.clear()
  world.down()
  await world.pass(600)
  expect(world.notifiers.get('ns1')!.counts).toEqual({ sent: 0, failed: 7 })
  expect(world.lines[0]).toBe('notification to hooks.example.com failed, next try in 5 s: no route')
  expect(world.lines.at(-1)).toBe('notification to hooks.example.com failed, given up: no route')
})

test('no message is sent for a site that is back before the first message, nor for an old incident', async () => {
  const world = new World()
  world.online.clear()
  world.down()
  await world.pass(4)
  world.up()
  for (const name of world.alive) world.online.add(name)
  await world.pass(60)
  world.down()
  world.time += 3_600_000
  await world.pass(60)
  expect(world.received).toEqual([])
})

test('a message is sent although those for the previous incident, or for its end, could not be delivered', async () => {
  const world = new World()
  const fail = async (): Promise<void> => {
    world.online.clear()
    await world.pass(1200)
    for (const name of world.alive) world.online.add(name)
  }
  world.down()
  await fail()
  world.up()
  await world.pass(3600)
  world.down()
  await world.pass(60)
  world.up()
  await fail()
  world.down()
  await world.pass(60)
  expect(world.received).toEqual(['ns1: fra down', 'ns1: fra down'])
})

test('a message is not repeated because the clock of a server was an hour ahead', async () => {
  const world = new World()
  world.down()
  await world.pass(60)
  const ahead = Object.keys(world.told.get('ns1')!).map((key) => [key, { status: 'down', at: world.time + 3_600_000 }])
  world.notifiers.get('ns1')!.learn(Object.fromEntries(ahead))
  world.up()
  await world.pass(60)
  expect(world.received).toEqual(['ns1: fra down', 'ns1: fra up'])
})
