// @ts-check
/** Installs what the quick tests need and runs them, in a network of their own. Arguments go to jest. */
import './setup.mjs'
import { canInstall, installPeers, PEERS, peersOf } from './peers.mjs'
import { runInOwnNetwork } from './test-network.mjs'
import { jestCommand, selectGroups } from './test-suites.mjs'

const args = process.argv.slice(2)
const groups = await selectGroups('npm test', args)
// Without these two the tests still run, with a warning, in the machine's network. So they are installed but not demanded.
const forNetwork = canInstall() ? { ip: PEERS.ip, nft: PEERS.nft } : {}
for (const { selected } of groups) installPeers({ ...forNetwork, ...(selected ? peersOf(selected) : PEERS) })
process.exitCode = Math.max(...groups.map((group) => runInOwnNetwork(jestCommand(group, args))))
