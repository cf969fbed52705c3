// @ts-check
import { parseArgs } from 'node:util'

const USAGE = `usage: npm run test:peers -- [OPTION...] [PATH...]

  --gate        only the files that must pass before a change lands
  --shard K/N   only part K of N parts, such as 2/4
  --resume      leave out the files whose last run has passed, on any commit
  --listTests   print the files that would run
  PATH          only the test files that match

Other options go to jest, such as -t NAME. A run with them is not recorded for --resume.`

/** The options that are not passed to jest. The run starts jest many times, and reads each report itself. */
const NOT_FOR_JEST = ['json', 'outputFile', 'watch', 'watchAll', 'maxWorkers', 'w', 'onlyFailures', 'f', 'list-tests']

const OPTIONS = /** @type {const} */ ({
  gate: { type: 'boolean' },
  shard: { type: 'string' },
  resume: { type: 'boolean' },
  listTests: { type: 'boolean' },
  help: { type: 'boolean' },
})

/**
 * Separates the options of the run from the arguments for jest. Ends with 2 if an option is wrong.
 * @param {string[]} words
 * @returns {{ gate: boolean, shard: import('./jobs.mjs').Shard, resume: boolean, list: boolean, args: string[] }}
 */
export function readOptions(words) {
  const { values, tokens } = parseArgs({ args: words, options: OPTIONS, strict: false, tokens: true })
  if (values.help) {
    console.log(USAGE)
    process.exit(0)
  }
  const own = tokens.flatMap((token) => {
    if (token.kind !== 'option') return []
    if (NOT_FOR_JEST.includes(token.name)) refuse(`${token.rawName} does not work here: use it with npx jest`)
    if (!Object.hasOwn(OPTIONS, token.name)) return []
    if (token.name !== 'shard' && token.inlineValue) refuse(`${token.rawName} takes no value`)
    return token.inlineValue === false ? [token.index, token.index + 1] : [token.index]
  })
  const [, part = 0, parts = 0] = /^(\d+)\/(\d+)$/.exec(`${values.shard ?? '1/1'}`)?.map(Number) ?? []
  if (part < 1 || part > parts) refuse('invalid --shard: expected K/N with K from 1 to N, such as 2/4')
  return {
    gate: values.gate === true,
    shard: { part, parts },
    resume: values.resume === true,
    list: values.listTests === true,
    args: words.filter((_, index) => !own.includes(index)),
  }
}

/**
 * @param {string} problem
 * @returns {never}
 */
function refuse(problem) {
  console.error(`${problem}\n\n${USAGE}`)
  process.exit(2)
}
