import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'

const compile = (module = {}) => [
  '@swc/jest',
  {
    jsc: { parser: { syntax: 'typescript' }, target: 'es2022' },
    module: { type: 'commonjs', ...module },
    sourceMaps: true,
  },
]

/** The files that an `index.ts` exports from. Each is loaded when a test first uses it, not with the package. */
const exported = readdirSync('packages')
  .map((name) => `packages/${name}/src/index.ts`)
  .filter((index) => existsSync(index))
  .flatMap((index) => [...readFileSync(index, 'utf8').matchAll(/ from '(.+)'/g)].map(([, file]) => file))

/** Tests run on the sources: TypeScript is transformed file by file, nothing needs to be built first. */
export default {
  testEnvironment: 'node',
  cacheDirectory: '<rootDir>/node_modules/.cache/jest',
  // More than there are cores: what starts servers waits for half of its time.
  maxWorkers: availableParallelism() + 2,
  // By default a worker has half a second to end. On a busy machine it needs longer, and jest would report a leak.
  workerGracefulExitTimeout: 10_000,
  // Only what hangs takes so long, however busy the machine is.
  testTimeout: 180_000,
  // In a test's own context each use of a global costs some 100 ns, unless it is passed to the modules.
  sandboxInjectedGlobals: (
    'Array Atomics Buffer DataView Float64Array Int32Array JSON Map Math Number Object Set String ' +
    'Uint16Array Uint32Array Uint8Array'
  ).split(' '),
  setupFiles: ['./test/support/release-async-storage.cjs'],
  testMatch: [
    '<rootDir>/packages/*/src/**/*.test.ts',
    '<rootDir>/bench/src/**/*.test.ts',
    '<rootDir>/test/**/*.test.ts',
  ],
  modulePathIgnorePatterns: ['/dist/', '<rootDir>/release/'],
  moduleNameMapper: {
    '^fast-check$': '<rootDir>/test/support/seeded-fast-check.cjs',
    // The languages of zod's messages are a sixth of all modules that a configuration needs.
    '^\\.\\./locales/index\\.cjs$': '../locales/en.cjs',
    '^@windrose/([^/]+)$': '<rootDir>/packages/$1/src/index.ts',
    '^@windrose/([^/]+)/(.+)$': '<rootDir>/packages/$1/src/$2.ts',
  },
  // Fastify's `inject` needs this ES module.
  transformIgnorePatterns: ['/node_modules/(?!.*cookie/dist/)'],
  transform: {
    '/cookie/dist/.*\\.js$': compile(),
    'packages/[^/]+/src/index\\.ts$': compile({ lazy: [...new Set(exported)] }),
    '\\.ts$': compile(),
  },
}
