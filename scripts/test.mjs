/**
 * Installs what the tests need and runs all but those in test/peers, in a network of their own; arguments go to jest.
 *
 * One more file at a time than there are cores: what starts servers mostly waits.
 */
import './setup.mjs'
import { availableParallelism } from 'node:os'
import { installPeers } from './peers.mjs'
import { JEST } from './run.mjs'
import { runInOwnNetwork } from './test-network.mjs'

installPeers()
const args = process.argv.slice(2)
process.exitCode = runInOwnNetwork([
  ...JEST,
  ...(args.length > 0 ? args : [`--maxWorkers=${availableParallelism() + 1}`]),
  '--testPathIgnorePatterns=<rootDir>/test/peers/',
])
