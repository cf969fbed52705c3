import { PassThrough } from 'node:stream'
import { CommandFailure, withSurroundings } from '@windrose/terminal'
import { followPlan } from './follow-plan.ts'
import { refuseRound } from './sync-verb.ts'

const [A, B, NEW] = ['a', 'b', 'new'].map((name) => ({ kind: 'server', name }))
const TASKS = [
  { kind: 'tell', machines: [A, B], membershipUpdate: { change: {} } },
  { kind: 'restart', machines: [A, B] },
  { kind: 'await', machines: [NEW] },
  { kind: 'publish', machines: [B] },
  { kind: 'stop', machines: [B] },
]

test.each([
  ['tell a', [], 'tell b'],
  ['restart a', [], ''],
  ['restart a', [A], 'restart b, await new, publish b'],
  ['restart b', [B], ''],
  ['await new', [NEW], ''],
])('if "%s" fails, and %j was broken before, only "%s" follows', async (failing, unwell, following) => {
  const done = []
  const model = { member: B }
  const plan = {
    steps: TASKS.map((task) => ({ text: '', task })),
    findings: { unwell },
    model,
    serving: [model, { member: NEW, phase: 'joining' }],
  }
  const carryOut = async ({ kind }, { name }) => {
    done.push(`${kind} ${name}`)
    if (done.at(-1) === failing) throw new CommandFailure('broken')
  }
  const failures = await withSurroundings({ stderr: new PassThrough() }, () => followPlan(plan, { carryOut }, []))
  expect([failures.length, done.slice(done.indexOf(failing) + 1).join(', ')]).toEqual([1, following])
})

test('steps that keep coming back end the run', async () => {
  expect([await refuseRound(3, { yes: true }), await refuseRound(4, { yes: true })]).toEqual([
    undefined,
    expect.stringContaining('keep coming back'),
  ])
})

test('the machines of a new fleet are set up side by side, and those of a running one in turn', async () => {
  const follow = async (model) => {
    const events = []
    const carryOut = async (_, { name }) => {
      events.push(`begin ${name}`)
      await Promise.resolve()
      events.push(`end ${name}`)
    }
    const plan = {
      steps: [{ text: 'x', task: { kind: 'set up', machines: [A, B] } }],
      serving: [],
      model,
      findings: { unwell: [] },
    }
    await withSurroundings({ stderr: new PassThrough().resume() }, () => followPlan(plan, { carryOut }, []))
    return events.join()
  }
  expect([await follow(undefined), await follow({})]).toEqual([
    'begin a,begin b,end a,end b',
    'begin a,end a,begin b,end b',
  ])
})
