import { beginHistory, faultStep } from '../../history.ts'
import { layoutOf } from '../../layout.ts'
import { play } from '../../play.ts'
import { FLEET } from '../../world/faults.ts'
import { read } from '../../world/user.ts'
import { EXCESSES, editionAt, OWNERS, PLATFORM, SLOW, TEAMS } from './editions.ts'
import { addTeams } from './teams.ts'

/** Plays a history under the judges. Returns how each attempt has ended, and the edition of each owner at the end. */
async function outcomeOf(endMs, write, sites = ['ams', 'ord', 'sin']) {
  const history = beginHistory(1, layoutOf(sites), 60_000)
  const owners = addTeams(history)
  write(owners, history)
  let editions = []
  history.judges.push(({ servers }) => {
    editions = OWNERS.map((owner) => editionAt(servers[0], owner))
  })
  expect((await play({ ...history, endMs })).breach).toBeUndefined()
  const ends = owners.attempts.map(({ response }) => response?.body.phase ?? response?.status)
  return { ends, editions }
}

test('owners that apply at once through three servers all succeed, and the own files keep the teams', async () => {
  const outcome = await outcomeOf(55_000, (owners) => {
    for (const [i, owner] of OWNERS.entries()) owners.apply(15_000, `ns${1 + (i % 3)}`, owner, 'only a record')
    owners.returnToFiles(45_000, 'ns2')
  })
  expect(outcome).toEqual({ ends: Array(5).fill('done'), editions: [0, 2, 3, 4] })
})

test('a team that exceeds its grant changes nothing', async () => {
  const outcome = await outcomeOf(22_000, (owners) => {
    for (const excess of EXCESSES) owners.apply(15_000, 'ns1', 'red', excess)
    owners.trespass(16_000, 'ns2', 'red', 'green')
  })
  expect(outcome).toEqual({ ends: [422, 422, 422], editions: [0, 0, 0, 0] })
})

test('a team and the platform go back after more rollouts of others than a ledger keeps', async () => {
  const write = (owners) => {
    for (const [i, owner] of [PLATFORM, PLATFORM, 'red', 'red'].entries())
      owners.apply(15_000 + 6000 * i, 'ns1', owner, 'only a record')
    for (let i = 0; i < 42; i++) owners.apply(40_000 + 5000 * i, 'ns1', TEAMS[1 + (i % 2)], 'only a record')
    owners.rollBack(255_000, 'ns2', 'red')
    owners.rollBack(262_000, 'ns2', PLATFORM)
  }
  expect(await outcomeOf(272_000, write, ['ams', 'ord'])).toEqual({
    ends: Array(48).fill('done'),
    editions: [1, 3, 45, 46],
  })
})

test('a removed site drops out of a pool, and empties a fence only if its team is overruled', async () => {
  const outcome = await outcomeOf(58_000, (owners) => {
    owners.apply(15_000, 'ns1', 'green', 'a pool at the spare site')
    owners.apply(15_000, 'ns2', 'red', 'a fence around the spare site')
    owners.apply(28_000, 'ns3', PLATFORM, 'no spare site')
    owners.apply(31_000, 'ns3', PLATFORM, 'no spare site', ['red'])
    owners.apply(38_000, 'ns1', 'green', 'only a record')
    owners.rollBack(47_000, 'ns2', 'green')
  })
  expect(outcome).toEqual({ ends: ['done', 'done', 422, 'done', 'done', 'done'], editions: [4, 2, 1, 0] })
})

test('a lost change is a problem until its own owner applies, or until it is dismissed', async () => {
  const counts = []
  await outcomeOf(125_000, (owners, { steps }) => {
    steps.push(faultStep({ kind: 'isolated', at: 'sin' }, 15_000, 30_000))
    owners.apply(26_000, 'ns1', 'blue', 'only a record')
    owners.apply(26_000, 'ns3', 'red', 'only a record')
    owners.apply(34_000, 'ns3', 'green', 'only a record')
    owners.apply(58_000, 'ns2', PLATFORM, 'only a record')
    owners.apply(106_000, 'ns2', 'red', 'only a record')
    owners.dismiss(116_000, 'ns3')
    const run = async (world) => {
      const { problems } = (await read(world, world.server('ns1'), 'GET /api/v1/status')).body
      counts.push(problems.filter(({ kind }) => kind === 'revision_lost').length)
    }
    for (const atMs of [105_000, 115_000, 123_000]) steps.push({ atMs, text: '', run })
  })
  expect(counts).toEqual([2, 1, 0])
})

test("a team's slow trial is dropped after a minute, and the platform goes next", async () => {
  const { ends } = await outcomeOf(100_000, (owners) => {
    owners.apply(15_000, 'ns1', 'red', 'only a record')
    owners.apply(22_000, 'ns1', 'red', SLOW)
    owners.apply(26_000, 'ns1', 'green', 'only a record')
    owners.apply(30_000, 'ns2', PLATFORM, 'only a record')
  })
  expect(ends).toEqual(['done', 422, 'done', 'done'])
})

test('the judges follow rollouts at a server that has an empty disk and no store', async () => {
  const { ends } = await outcomeOf(75_000, (owners, { steps }) => {
    owners.apply(15_000, 'ns1', 'red', 'only a record')
    steps.push(faultStep({ kind: 'wiped', at: 'ns2' }, 22_000, 15_000))
    steps.push(faultStep({ kind: 'storeless', at: FLEET }, 33_000, 60_000))
    owners.apply(51_000, 'ns2', 'blue', 'only a record')
    owners.apply(67_000, 'ns2', 'green', 'only a record')
  })
  expect(ends).toEqual(['done', 'done', 'done'])
})
