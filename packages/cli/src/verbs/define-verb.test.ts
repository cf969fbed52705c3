import { progress } from '@windrose/terminal'
import { Command } from 'commander'
import { addVerb, defineVerb, runs } from './define-verb.ts'
import { addValue, JSON_OPTION, readWholeNumber } from './parameters.ts'

jest.mock('@windrose/terminal/progress/progress', () => ({ allowProgress() {}, progress: jest.fn(), endProgress() {} }))

const action = jest.fn()
const load = jest.fn(async () => action)
const MOVE = defineVerb({
  name: 'move',
  description: 'move it',
  arguments: { '<service/site>': { help: 'pool', as: 'pool' }, '[how]': { help: 'how', choices: ['fast', 'slow'] } },
  options: {
    '--to <site>': { help: 'where', required: true },
    '--dry-run': { help: 'change nothing', conflicts: ['json'] },
    '--count <number>': { help: 'how many', parse: readWholeNumber, default: 1 },
    '--tag <name>': { help: 'repeat for several', parse: addValue },
    ...JSON_OPTION,
  },
})

/** Returns the exit code. */
async function parse(line: string): Promise<number | undefined> {
  const exit = jest.fn()
  const program = new Command('windrose').exitOverride().configureOutput({ writeErr: () => undefined })
  addVerb(program, { name: 'pool', description: 'pools', verbs: [runs(MOVE, load)] }, exit)
  await program.parseAsync(line.split(' '), { from: 'user' })
  return exit.mock.lastCall?.[0]
}

beforeEach(() => jest.clearAllMocks())

test('an action gets its arguments and options by name, and its result is the exit code', async () => {
  expect(await parse('pool move web/fra slow --to iad --dry-run --tag a --tag b')).toBe(0)
  const input = { pool: 'web/fra', how: 'slow', to: 'iad', dryRun: true, count: 1, tag: ['a', 'b'] }
  expect(action.mock.calls).toEqual([[input]])
  action.mockResolvedValueOnce(3)
  expect(await parse('pool move web/fra --to iad')).toBe(3)
})

test.each([
  ['--to iad', 'missing required argument'],
  ['web/fra', "required option '--to <site>'"],
  ['web/fra never --to iad', 'Allowed choices are fast, slow'],
  ['web/fra --to iad --count x', 'Expected a whole number'],
  ['web/fra --to iad --dry-run --json', 'cannot be used with'],
])('"%s" is refused before the code of the verb is loaded', async (words, message) => {
  await expect(parse(`pool move ${words}`)).rejects.toThrow(message)
  expect(load).not.toHaveBeenCalled()
})

test('a verb shows its progress, unless an option turns that off', async () => {
  await parse('pool move web/fra --to iad --json')
  expect(progress).not.toHaveBeenCalled()
  await parse('pool move web/fra --to iad')
  expect(progress).toHaveBeenCalledWith('running windrose pool move')
})
