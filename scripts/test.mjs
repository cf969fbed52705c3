// @ts-check
/** Runs the quick tests in a network of their own. Needs no root, and installs nothing on the machine. Arguments go to jest. */
import './setup.mjs'
import { PEERS, peersOf, unpackPeers } from './peers.mjs'
import { useTemporaryFolder } from './temporary-folder.mjs'
import { runInOwnNetwork } from './test-network.mjs'
import { jestCommand, QUICK_FILES, selectFiles } from './test-suites.mjs'

const args = process.argv.slice(2)
const files = await selectFiles('npm test', args)
// Without these two the tests still run, with a warning, in the machine's network.
const forNetwork = { ip: PEERS.ip, nft: PEERS.nft }
unpackPeers(files === QUICK_FILES ? PEERS : peersOf(files), forNetwork)
useTemporaryFolder()
process.exitCode = runInOwnNetwork(jestCommand(files, args))
