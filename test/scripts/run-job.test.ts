import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ROOT } from '../source-files.ts'
import { evaluate } from '../support/scripts.ts'

const SHARED = 0
const SANDBOXED = 1
const PASSES = `test('a', () => {});`
const HANGS = `test('b', () => new Promise(() => {}), 1);`
const waits = (file, call) => `import * as helper from '${join(ROOT, file)}'; test('c', () => helper.${call});`

let folder = ''
beforeEach(() => {
  folder = realpathSync(mkdtempSync(join(tmpdir(), 'run-job-')))
})
afterEach(() => rmSync(folder, { recursive: true }))

const run = (...args) => evaluate(['full-run/run-job'], `await runJob(...${JSON.stringify(args)})`).stdout

function write(name, text) {
  writeFileSync(join(folder, name), text)
  return join(folder, name)
}

/** Runs these test files as one job, with the settings of a project of jest.config.js. */
function outcomesOf(project, sources, group = {}) {
  const files = sources.map((source, i) => write(`${i}.test.ts`, source))
  const config = write(
    'jest.config.mjs',
    `import config from '${ROOT}/jest.config.js'
    export default { ...config.projects[${project}], rootDir: '${ROOT}', roots: ['${folder}'], testRegex: 'test.ts$' }`,
  )
  const output = run({ group, files }, { args: [`--config=${config}`] })
  return JSON.parse(output.trim().split('\n').at(-1)).map(({ outcome }) => outcome)
}

describe.each([
  ['with shared modules', SHARED],
  ['in the sandbox', SANDBOXED],
])('%s', (_, project) => {
  test('a file has timed out only if nothing else in it has failed', () => {
    const cases = [
      [PASSES, 'pass'],
      [`test['skip']('a', () => {})`, 'skip'],
      [PASSES + HANGS, 'timeout'],
      [`test.each([1])('b', (_) => new Promise(() => {}), 1)`, 'timeout'],
      [`beforeAll(() => new Promise(() => {}), 1); ${PASSES}`, 'timeout'],
      [waits('test/support/processes.ts', 'eventually(() => 1, () => false, 1)'), 'timeout'],
      [waits('packages/store/src/testing/until.ts', 'until(() => false, 1)'), 'timeout'],
      [`${HANGS} test('c', () => expect(1).toBe(2))`, 'fail'],
      [`${HANGS} afterEach(() => expect(1).toBe(2))`, 'fail'],
      [`${HANGS} afterAll(() => expect(1).toBe(2))`, 'fail'],
      [`${PASSES} afterAll(() => expect(1).toBe(2))`, 'fail'],
      [`test('a', () => expect('Error: not within 5 ms').toBe(''))`, 'fail'],
      [`test('a', (done) => void setTimeout(() => done(new Error('late'))))`, 'fail'],
      ['not a program', 'fail'],
      ['', 'fail'],
    ]
    const sources = cases.map(([source]) => source)
    expect(outcomesOf(project, sources).map((outcome, i) => [sources[i], outcome])).toEqual(cases)
  })

  test.each(['process.exit(0)', `process.kill(process.pid, 'SIGKILL')`, `Promise.reject(new Error('unhandled'))`])(
    'a file that calls %s has failed',
    (call) => {
      const source = `test('a', () => { ${call}; return new Promise((done) => setTimeout(done)) })`
      expect(outcomesOf(project, [source])).toEqual(['fail'])
    },
  )
})

test('with shared modules, an assertion that nobody awaits fails its own file and no other', () => {
  const forgotten = `test('a', () => void expect(Promise.resolve(1)).resolves.toBe(2))`
  expect(outcomesOf(SHARED, [forgotten, PASSES, forgotten])).toEqual(['fail', 'pass', 'fail'])
})

test('a file has timed out if its server did not start in time, although it then cannot stop that server', () => {
  const stops = 'let server; afterAll(() => server.stop());'
  const starts = `import { startServer } from '${ROOT}/test/support/server.ts'
    const never = { node: ['--eval', 'setInterval(() => {}, 1000)'], withinMs: 1 }
    beforeAll(async () => { server = await startServer({}, never) });`
  expect(outcomesOf(SANDBOXED, [starts + stops + PASSES, stops + PASSES])).toEqual(['timeout', 'fail'])
})

test('files share the product, but neither their helpers nor their spies', () => {
  mkdirSync(join(folder, 'testing'))
  write('product.ts', 'globalThis.loads = (globalThis.loads ?? 0) + 1; export const product = { get: () => 1 }')
  write('testing/helper.ts', 'export let begun = 0; beforeEach(() => begun++); afterEach(() => begun++)')
  const source = `import { product } from './product.ts'; import { begun } from './testing/helper.ts'
    test('a', () => {
      expect([loads, begun, product.get()]).toEqual([1, 1, 1])
      jest.spyOn(product, 'get').mockReturnValue(2)
    })`
  expect(outcomesOf(SHARED, [source, source])).toEqual(['pass', 'pass'])
})

const hasOwnNetwork = evaluate(['test-network'], `runInOwnNetwork(['true'])`).stderr === ''
const testInOwnNetwork = hasOwnNetwork ? test : test.skip

testInOwnNetwork('a file that has sent a packet to the outside is not repeated', () => {
  const sends = `test('a', (done) => require('dgram').createSocket('udp4').send('x', 9, '192.0.2.1', () => done()));`
  expect(outcomesOf(SANDBOXED, [sends + HANGS])).toEqual(['fail'])
})

test('tests in the background have a low priority, and ten times as long as others', () => {
  const yields = `test('a', () => expect(require('os').getPriority()).toBeGreaterThanOrEqual(10))`
  expect(outcomesOf(SANDBOXED, [yields], { isBackground: true })).toEqual(['pass'])
  const timeoutOf = (isBackground) => {
    const shown = run({ group: { isBackground }, files: [] }, { args: ['--showConfig'], isVerbose: true })
    return Number(/"globalConfig"[\s\S]*"testTimeout": (\d+)/.exec(shown)[1])
  }
  expect(timeoutOf(true)).toBe(10 * timeoutOf(false))
})
