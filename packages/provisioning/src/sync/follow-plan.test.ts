import { PassThrough } from 'node:stream'
import { CommandFailure, withSurroundings } from '@windrose/terminal'
import { followPlan } from './follow-plan.ts'
import { refuseRound } from './sync-verb.ts'

const [A, B, NEW] = ['a', 'b', 'new'].map((name) => ({ kind: 'server', name }))
const TASKS = [
  { kind: 'tell', machines: [A, B], telling: { change: {} } },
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
  const [done, model] = [[], { member: B }]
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
