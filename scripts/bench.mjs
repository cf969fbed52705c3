// @ts-check
/** Builds, and runs the benchmark; arguments go to it. It says which programs of others it wants, and installs none. */
import './bench-node.mjs'
import { run } from './run.mjs'

/** The measurements that have a program and options of their own, by the option that chooses them. */
const PROGRAMS = new Map([
  ['--nearest', ['bench/dist/bundle/nearest.js']],
  // Its own garbage collection would wait for helpers of a low priority, and the answers with it.
  ['--takeover', ['--single-threaded-gc', 'bench/dist/bundle/takeover.js']],
  ['--availability', ['bench/availability.mjs']],
  ['--codec', ['bench/codec.mjs']],
])

const args = process.argv.slice(2)
const chosen = args.find((arg) => PROGRAMS.has(arg)) ?? ''
run(process.execPath, [
  ...(PROGRAMS.get(chosen) ?? ['bench/dist/bundle/bench.js']),
  ...args.filter((arg) => arg !== chosen),
])
