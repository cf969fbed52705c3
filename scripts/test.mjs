/**
 * Installs what the tests need and runs all but those in test/peers; arguments go to jest.
 *
 * One more file at a time than there are cores: what starts servers mostly waits.
 */
import './setup.mjs'
import { availableParallelism } from 'node:os'
import { installPeers } from './peers.mjs'
import { runInstalled } from './run.mjs'

installPeers()
const args = process.argv.slice(2)
runInstalled('jest/bin/jest.js', [
  ...(args.length > 0 ? args : [`--maxWorkers=${availableParallelism() + 1}`]),
  '--testPathIgnorePatterns=<rootDir>/test/peers/',
])
