import { beginHistory, faultStep } from '../../history.ts'
import { layoutOf } from '../../layout.ts'
import { play } from '../../play.ts'
import { FLEET } from '../../world/faults.ts'
import { call } from '../../world/user.ts'
import { alert, challenge, drain, drill } from './callers.ts'
import { addService } from './instructions.ts'

/** Plays the steps of `write`, and returns what was in force at ns1 and ns2 at each time: `yn` if only at ns1. */
async function observe(write, times: number[]) {
  const history = beginHistory(1, layoutOf(['ams', 'ord'], { isSigned: false }), 0)
  const { instructions, steps } = write(addService(history))
  const seen = []
  const look = async (world) => {
    const words = []
    for (const instruction of instructions) {
      const found = await Promise.all(world.servers.map((server) => instruction.isInForce(world, server)))
      words.push(found.map((isInForce) => (isInForce ? 'y' : 'n')).join(''))
    }
    seen.push(words.join(' '))
  }
  const looks = times.map((atMs) => ({ atMs, text: '', run: look }))
  expect((await play({ ...history, steps: [...steps, ...looks], endMs: times.at(-1) + 500 })).breach).toBeUndefined()
  return seen
}

const send = (atMs, name, request) => ({
  atMs,
  text: '',
  run: (world) => call(world, world.server(name), request(world)),
})

test('an alert whose start and end go to servers that share no store ends when they hear each other', async () => {
  const write = ({ endpoints }) => {
    const first = alert(endpoints[0])
    const split = faultStep({ kind: 'storeless', at: FLEET }, 4000, 6000)
    return { instructions: [first], steps: [split, send(5000, 'ns1', first.make), send(6000, 'ns2', first.end)] }
  }
  expect(await observe(write, [9000, 18_000])).toEqual(['yn', 'nn'])
})

test.each([-900_000, 2 * 86_400_000])(
  'what is made at a clock that is off by %d ms lasts as long as was asked, also after that clock is corrected',
  async (skewMs) => {
    const write = ({ drilled, endpoints }) => {
      const instructions = [drill(drilled, 30_000), drain(endpoints[0], 30_000), challenge('a'.repeat(43), 30_000)]
      instructions.push(alert(endpoints[1]))
      const steps = [
        faultStep({ kind: 'clock', at: 'ns1', skewMs }, 0, 16_000),
        ...instructions.map((instruction, i) => send(i === 0 ? 10_000 : 13_000, 'ns1', instruction.make)),
        ...['ns1', 'ns2'].map((at) => faultStep({ kind: 'stopped', at }, 25_000, 1000)),
      ]
      return { instructions, steps }
    }
    const all = 'yy yy yy yy'
    expect(await observe(write, [15_000, 22_000, 35_000, 47_000])).toEqual([all, all, all, 'nn nn nn yy'])
  },
)

test('a time of day is not shifted by the wrong clock of the server that takes it', async () => {
  const write = ({ endpoints }) => {
    const first = drain(endpoints[0], undefined)
    const until = (world) => {
      const expires = new Date(world.network.wallMs(world.server('ns2').member) + 5000).toISOString()
      return { ...first.make(world), body: { ...first.make(world).body, expires } }
    }
    return {
      instructions: [first],
      steps: [faultStep({ kind: 'clock', at: 'ns1', skewMs: -900_000 }, 0), send(9000, 'ns1', until)],
    }
  }
  expect(await observe(write, [12_000, 17_000])).toEqual(['yy', 'yn'])
})
