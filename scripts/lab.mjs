// @ts-check
/** Starts the machines of the manual, or of examples/company, in namespaces, to try commands by hand. Needs root. */
import './setup.mjs'
import { HEAVY_PEERS, installPeers, PEERS } from './peers.mjs'

installPeers({ ...PEERS, ...HEAVY_PEERS })
// With what has just been installed.
const { bundleProgram } = await import('./bundle-program.mjs')
await import(await bundleProgram('test/manual/lab'))
