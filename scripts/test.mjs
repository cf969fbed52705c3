// @ts-check
/** Runs the quick tests in a network of their own. Needs no root, and installs nothing on the machine. Arguments go to jest. */
import './setup.mjs'
import { PEERS, peersOf, unpackPeers } from './peers.mjs'
import { useTemporaryFolder } from './temporary-folder.mjs'
import { runInOwnNetwork } from './test-network.mjs'
import { jestCommand, selectGroups } from './test-suites.mjs'

const args = process.argv.slice(2)
const groups = await selectGroups('npm test', args)
// Without these two the tests still run, with a warning, in the machine's network.
const forNetwork = { ip: PEERS.ip, nft: PEERS.nft }
for (const { selected } of groups) unpackPeers(selected ? peersOf(selected) : PEERS, forNetwork)
useTemporaryFolder()
process.exitCode = Math.max(...groups.map((group) => runInOwnNetwork(jestCommand(group, args))))
