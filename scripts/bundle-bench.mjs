// @ts-check
/** Bundles the benchmark into bench/dist/bundle. It starts servers in its own process too, so the product's threads lie beside it. */
import { join } from 'node:path'
import { bundleProgram } from './release/bundle-program.mjs'
import { ROOT } from './run.mjs'

/** The three programs, and the files that they start by these names. */
const ENTRIES = {
  bench: 'main.ts',
  nearest: 'nearest/main.ts',
  takeover: 'takeover/main.ts',
  'agent-process': 'health/agent-process.ts',
  'origin-process': 'health/origin-process.ts',
  'front-process': 'large-site/front-process.ts',
  'load-process': 'load/load-process.ts',
  'watch-answers': 'load/watch-answers.ts',
  'probe-from-own-address': 'outage/probe-from-own-address.ts',
  'echo-process': 'peers/echo-process.ts',
  'xdp-echo-process': 'peers/xdp-echo-process.ts',
}

const entries = Object.fromEntries(Object.entries(ENTRIES).map(([name, file]) => [name, join(ROOT, 'bench/src', file)]))
await bundleProgram(join(ROOT, 'bench/dist/bundle'), { entries })
