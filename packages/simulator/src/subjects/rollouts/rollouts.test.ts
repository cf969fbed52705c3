import { Rtype } from '@windrose/dns'
import { beginHistory, faultStep } from '../../history.ts'
import { layoutOf } from '../../layout.ts'
import { play } from '../../play.ts'
import { FLEET } from '../../world/faults.ts'
import { resolve } from '../../world/resolver.ts'
import { read } from '../../world/user.ts'
import { addFenced, editionAt, PATIENT } from './editions.ts'
import { addRenames } from './renames.ts'
import { addBrownOut, addChurn, addRemovals, addRollouts } from './rollouts.ts'

/** Plays a history under the judges. Returns the outcome of each attempt, and the editions that each server has answered with. */
async function outcomeOf(endMs, write, hasBrokenGuarantee = false) {
  const history = beginHistory(1, layoutOf(['ams', 'ord', 'sin'], { isSigned: true }), 60_000)
  const operators = addRollouts(history, hasBrokenGuarantee)
  write(operators, history)
  const editions = ['', '', '']
  history.judges.push(({ servers }) => {
    for (const [i, server] of servers.entries()) {
      const edition = `${editionAt(server) ?? ''}`
      if (!editions[i].endsWith(edition)) editions[i] += edition
    }
  })
  expect((await play({ ...history, endMs })).breach).toBeUndefined()
  return { phases: operators.attempts.map(({ end }) => end?.rollout.phase), editions }
}

test('a wrong check in the own file moves nobody, and does not return with a restart', async () => {
  const outcome = await outcomeOf(45_000, (operators, { steps }) => {
    operators.apply(20_000, 'ns1', 'a check that fails', true)
    steps.push(faultStep({ kind: 'killed', at: 'ns1' }, 30_000, 3000))
  })
  expect(outcome).toEqual({ phases: ['aborted'], editions: ['010', '0', '0'] })
})

test('machines that keep registering hold no rollout up, and no guarantee refuses the way back', async () => {
  const write = (operators, history) => {
    addChurn(history, 'ns2')
    operators.apply(20_000, 'ns1', 'only records')
    operators.rollBack(30_000, 'ns3')
  }
  expect(await outcomeOf(40_000, write, true)).toEqual({ phases: ['done', 'done'], editions: ['010', '010', '010'] })
})

test('a drain follows two renames and a rollback, also on a server that is rebuilt meanwhile', async () => {
  let answers = []
  const { phases } = await outcomeOf(62_000, (operators, history) => {
    addRenames(history, { pick: ([first]) => first, between: (least) => least })
    operators.apply(15_000, 'ns1', 'only records')
    history.steps.push(faultStep({ kind: 'wiped', at: 'ns2' }, 25_000, 3000))
    operators.apply(40_000, 'ns3', 'only records')
    operators.rollBack(50_000, 'ns1')
    const run = ({ servers }) => {
      answers = servers.map((machine) =>
        ['store', 'twin'].map((name) => resolve(machine, name, Rtype.A).records.join()),
      )
    }
    history.steps.push({ atMs: 61_000, text: '', run })
  })
  expect(phases).toEqual(['done', 'done', 'done'])
  expect(answers.map(([store, twin]) => store === twin)).toEqual([false, false, false])
})

test('a check becomes more patient during a brown-out, and no edition takes the last address behind a fence', async () => {
  const { phases } = await outcomeOf(46_000, (operators, history) => {
    addFenced(history)
    operators.apply(15_000, 'ns1', 'an empty pool behind the fence')
    operators.apply(24_000, 'ns2', 'a dead IPv6 address behind the fence')
    addBrownOut(history, 33_000, 12_000)
    operators.apply(34_000, 'ns3', PATIENT)
  })
  expect(phases).toEqual(['aborted', 'aborted', 'done'])
})

test('after a split all serve the side of more servers, and the status names the other', async () => {
  let problems = []
  const { editions } = await outcomeOf(60_000, (operators, { steps }) => {
    steps.push(faultStep({ kind: 'isolated', at: 'sin' }, 15_000, 25_000))
    operators.apply(26_000, 'ns1', 'only records')
    operators.apply(30_000, 'ns3', 'only records')
    const run = async (world) => ({ problems } = (await read(world, world.server('ns1'), 'GET /api/v1/status')).body)
    steps.push({ atMs: 58_000, text: '', run })
  })
  expect(editions).toEqual(['01', '01', '021'])
  expect(problems).toContainEqual(expect.objectContaining({ kind: 'revision_lost' }))
})

test('a rebuilt server fails until it reaches a store, and never denies a name that was applied', async () => {
  const rcodes = []
  await outcomeOf(65_000, (operators, { steps, judges }) => {
    operators.apply(15_000, 'ns1', 'only records')
    steps.push(faultStep({ kind: 'wiped', at: 'ns2' }, 28_000, 3000))
    steps.push(faultStep({ kind: 'storeless', at: FLEET }, 29_000, 22_000))
    judges.push((world) => {
      const rcode = world.timeline.now > 25_000 ? resolve(world.server('ns2'), 'applied', Rtype.A)?.rcode : undefined
      if (rcode !== undefined && rcode !== rcodes.at(-1)) rcodes.push(rcode)
    })
  })
  expect(rcodes).toEqual(['NOERROR', 'SERVFAIL', 'NOERROR'])
})

test('names that lose their last machine while a revision compiles abort no rollout', async () => {
  const { phases } = await outcomeOf(26_000, (operators, history) => {
    addRemovals(history, 'ns1', 15_000)
    operators.apply(15_000, 'ns1', 'only records')
  })
  expect(phases).toEqual(['done'])
})

test('a server that still awaits a first probe may refuse a rollout, and takes the next one', async () => {
  const { phases } = await outcomeOf(45_000, (operators, { settings, steps }) => {
    settings.checks.late = { type: 'tcp', port: 80, interval: '10s', timeout: '9s' }
    settings.services.late = { policy: 'all', checks: ['late'], pools: { ams: ['10.0.0.1'] } }
    steps.push(faultStep({ kind: 'wiped', at: 'ns1' }, 15_000, 1000))
    operators.apply(23_500, 'ns1', 'only records')
    operators.apply(32_000, 'ns1', 'only records')
  })
  expect(phases).toEqual([undefined, 'done'])
})
