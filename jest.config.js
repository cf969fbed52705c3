import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { HEAVY_FILES, patternOf, QUICK_FILES, TEST_FILES } from './scripts/test-suites.mjs'
import { NEEDS_SANDBOX, TIMEOUT_MS } from './test/support/shared-modules/settings.mjs'

const compile = (module = {}) => [
  '@swc/jest',
  {
    jsc: { parser: { syntax: 'typescript' }, target: 'esnext' },
    module: { type: 'commonjs', ...module },
    sourceMaps: true,
  },
]

/** The files that an `index.ts` exports from. Each is loaded when a test first uses it, not with the package. */
const exported = readdirSync('packages')
  .map((name) => `packages/${name}/src/index.ts`)
  .filter((index) => existsSync(index))
  .flatMap((index) => [...readFileSync(index, 'utf8').matchAll(/ from '(.+)'/g)].map(([, file]) => file))

/** The tests of modules that can share one copy of the product. */
const sharing = [...QUICK_FILES, ...HEAVY_FILES].filter((file) => {
  const text = readFileSync(file, 'utf8')
  return !file.startsWith('test/') && !NEEDS_SANDBOX.some((pattern) => pattern.test(text))
})

const common = {
  cacheDirectory: '<rootDir>/node_modules/.cache/jest',
  modulePathIgnorePatterns: ['/dist/', '<rootDir>/release/'],
}

/** Each worker loads the product once, so V8 also compiles it once. */
const shared = {
  ...common,
  testRegex: patternOf(sharing),
  runner: 'jest-light-runner/child-process',
  setupFilesAfterEnv: ['./test/support/shared-modules/setup.mjs'],
}

/** Each file gets modules and globals of its own. */
const sandboxed = {
  ...common,
  testRegex: patternOf(TEST_FILES.filter((file) => !sharing.includes(file))),
  // In a test's own context each use of a global costs some 100 ns, unless it is passed to the modules.
  sandboxInjectedGlobals: (
    'Array Atomics Buffer DataView Float64Array Int32Array JSON Map Math Number Object Set String ' +
    'Uint16Array Uint32Array Uint8Array'
  ).split(' '),
  moduleNameMapper: {
    '^fast-check$': '<rootDir>/test/support/seeded-fast-check.cjs',
    '^undici$': '<rootDir>/test/support/native-undici.cjs',
    // The languages of zod's messages are a sixth of all modules that a configuration needs.
    '^\\.\\./locales/index\\.cjs$': '../locales/en.cjs',
  },
  // These libraries are only ES modules. Fastify's `inject` needs the first.
  transformIgnorePatterns: ['/node_modules/(?!.*(cookie/dist|commander|fast-check|@exodus/bytes)/)'],
  transform: {
    '/@exodus/bytes/.*\\.js$': '<rootDir>/test/support/scope-module.cjs',
    '/(cookie/dist|commander|fast-check)/.*\\.js$': compile(),
    'packages/[^/]+/src/index\\.ts$': compile({ lazy: [...new Set(exported)] }),
    '\\.ts$': compile(),
  },
}

/** Tests run on the sources: TypeScript is transformed file by file, nothing needs to be built first. */
export default {
  projects: [shared, sandboxed],
  // More than there are cores: what starts servers waits for a part of its time.
  maxWorkers: availableParallelism() + 1,
  // By default a worker has half a second to end. On a busy machine it needs longer, and jest would report a leak.
  workerGracefulExitTimeout: 10_000,
  testTimeout: TIMEOUT_MS,
}
