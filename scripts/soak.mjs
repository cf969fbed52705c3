// @ts-check
/** Plays a year on real processes whose clocks jump: see test/README.md. Needs root. */
import { HEAVY_PEERS, installPeers, PEERS } from './peers.mjs'
import { run } from './run.mjs'

const args = process.argv.slice(2).filter((arg) => arg !== '--built')
if (!process.argv.includes('--built')) await import('./setup.mjs')
if (!args.includes('--help')) installPeers({ ...PEERS, named: HEAVY_PEERS.named, 'g++': HEAVY_PEERS['g++'] })
// With what has just been installed.
const { bundleProgram } = await import('./bundle-program.mjs')
run('setpriv', ['--pdeathsig', 'TERM', process.execPath, await bundleProgram('test/soak'), ...args])
