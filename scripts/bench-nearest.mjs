// @ts-check
/** Builds, and measures how near the answers are; arguments go to it. */
import './bench-node.mjs'
import { run } from './run.mjs'

run(process.execPath, ['bench/dist/nearest/main.js', ...process.argv.slice(2)])
