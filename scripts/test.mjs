// @ts-check
/** Installs what the quick tests need and runs them, in a network of their own. Arguments go to jest. */
import './setup.mjs'
import { installPeers, PEERS } from './peers.mjs'
import { runInOwnNetwork } from './test-network.mjs'
import { jestCommand, selectGroups } from './test-suites.mjs'

const args = process.argv.slice(2)
const groups = await selectGroups('npm test', args)
installPeers(PEERS)
process.exitCode = Math.max(...groups.map((group) => runInOwnNetwork(jestCommand(group, args))))
