/** Builds, and replaces a server again and again under load; arguments go to it. */
import './bench-node.mjs'
import { run } from './run.mjs'

// Its own garbage collection would wait for helpers of a low priority, and the answers with it.
run(process.execPath, ['--single-threaded-gc', 'bench/dist/takeover/main.js', ...process.argv.slice(2)])
