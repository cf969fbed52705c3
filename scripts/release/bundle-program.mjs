/**
 * Joins all that the `windrose` command loads, libraries included, into a few files in one folder: the same ones in a
 * clone and in every package. Every thread of a server loads its modules again; a few hundred small files in each would
 * be half of the time from `windrose serve` to the first answer.
 */
import { createHash } from 'node:crypto'
import { copyFile, mkdir, readFile, rm, writeFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { build } from 'esbuild'
import { ROOT } from '../run.mjs'
import { bundleDashboard } from './bundle-dashboard.mjs'
import { bundleHotThreads } from './bundle-hot-threads.mjs'
import { directImports } from './direct-imports.mjs'
import { readCommit } from './read-commit.mjs'

/** What a process or thread begins with, and the command as a function; by these names each is found beside what uses it. */
const ENTRIES = {
  main: 'cli/src/main.ts',
  run: 'cli/src/run.ts',
  'progress-thread': 'terminal/src/progress/progress-thread.ts',
  origin: 'cli/src/demo/origin.ts',
  'dgram-thread': 'answering/src/transport/dgram/dgram-thread.ts',
  'query-log-thread': 'answering/src/query-log/query-log-thread.ts',
  'compile-worker': 'server/src/host/threads/compile-worker.ts',
  'what-if-worker': 'server/src/host/threads/what-if-worker.ts',
}

/** The threads that last as long as the server. In one file each, they are faster and smaller: see `bundleHotThreads`. */
const HOT_ENTRIES = {
  'tcp-thread': 'answering/src/tcp/tcp-thread.ts',
  'prober-worker': 'server/src/host/prober/prober-worker.ts',
  'mmsg-thread': 'answering/src/transport/mmsg/mmsg-thread.ts',
  'xdp-thread': 'answering/src/transport/xdp/xdp-thread.ts',
}

/** The first answer waits for this code. Node loads one file much faster than the 80 that it would share with other entries. */
const COMPILE_ENTRY = { 'compile-code': 'server/src/host/threads/compile-code.ts' }

const entryPointsOf = (entries) =>
  Object.fromEntries(Object.entries(entries).map(([name, file]) => [name, join(ROOT, 'packages', file)]))

/** Writes the program into the folder `out`, which is replaced. `entries` are further ones. Returns esbuild's list of what went into it. */
export async function bundleProgram(out, { minify = false, entries = {} } = {}) {
  await rm(out, { recursive: true, force: true })
  const options = {
    outdir: out,
    absWorkingDir: ROOT,
    bundle: true,
    splitting: true,
    minify,
    metafile: true,
    format: 'esm',
    platform: 'node',
    target: 'node26',
    legalComments: 'none',
    logLevel: 'warning',
    define: { WINDROSE_COMMIT: JSON.stringify(readCommit()) },
    plugins: [directImports],
    // Fastify asks for these only in tests, or for schemas of its own, which no route has. The package `debug` works without
    // `supports-color`, and would otherwise bring whichever version the tools of the tests have installed.
    external: ['supports-color', 'light-my-request', '@fastify/ajv-compiler', '@fastify/fast-json-stringify-compiler'],
    alias: { koffi: join(ROOT, 'scripts/release/load-koffi.js') },
    // CommonJS libraries ask for Node's own modules with it.
    banner: {
      js: "import { createRequire as createRequireHere } from 'node:module'; const require = createRequireHere(import.meta.url)",
    },
  }
  const compiler = await build({ ...options, splitting: false, entryPoints: entryPointsOf(COMPILE_ENTRY) })
  const external = [...options.external, './compile-code.js', 'playwright-core']
  const define = { ...options.define, WINDROSE_COMPILER: JSON.stringify(await hashCompiler(out)) }
  const { metafile } = await build({
    ...options,
    external,
    define,
    entryPoints: { ...entryPointsOf(ENTRIES), ...entries },
  })
  const hot = await bundleHotThreads({ ...options, entryPoints: entryPointsOf(HOT_ENTRIES) })
  const page = await bundleDashboard(join(out, 'dashboard'))
  await writeFile(join(out, 'included.mmdb'), gunzipSync(await readFile(join(ROOT, 'geo-data/included.mmdb.gz'))))
  for (const name of ['gazetteer.json.gz', 'airports.csv'])
    await copyFile(join(ROOT, 'geo-data', name), join(out, name))
  const koffi = koffiOf(process.arch)
  if (koffi !== undefined) await copyKoffi(koffi, process.arch, out)
  // The page's libraries have licences, too.
  return { inputs: { ...metafile.inputs, ...compiler.metafile.inputs, ...hot.metafile.inputs, ...page.inputs } }
}

/** A hash of the code and the data that client maps are compiled with. A server uses no saved map of another build. */
async function hashCompiler(out) {
  const hash = createHash('sha256').update(await readFile(join(out, 'compile-code.js')))
  for (const name of ['included.mmdb.gz', 'gazetteer.json.gz'])
    hash.update(await readFile(join(ROOT, 'geo-data', name)))
  return hash.digest('base64url')
}

/** Copies the native code of one processor, for both C libraries, from the folder of its npm package. */
export async function copyKoffi(folder, arch, out) {
  await mkdir(join(out, 'native'), { recursive: true })
  for (const [name, libc] of [
    ['linux', 'glibc'],
    ['musl', 'musl'],
  ]) {
    await copyFile(join(folder, `${name}_${arch}`, 'koffi.node'), join(out, 'native', `koffi-${arch}-${libc}.node`))
  }
}

/** The folder of koffi's native code, where npm has installed it: for the machine's own kind, and only on Linux. */
function koffiOf(arch) {
  const koffi = createRequire(join(ROOT, 'packages/system/package.json')).resolve('koffi')
  try {
    return dirname(createRequire(koffi).resolve(`@koromix/koffi-linux-${arch}`))
  } catch {
    return undefined
  }
}
