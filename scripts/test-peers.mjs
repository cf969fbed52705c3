// @ts-check
/** Installs what the slow tests in test/peers need, and runs them one after another. Arguments go to jest. */
import './setup.mjs'
import { HEAVY_PEERS } from './heavy-peers.mjs'
import { installPeers } from './peers.mjs'
import { runInstalled } from './run.mjs'

installPeers(HEAVY_PEERS)
runInstalled('jest/bin/jest.js', [
  '--runInBand',
  ...process.argv.slice(2),
  '--passWithNoTests',
  '--testMatch=<rootDir>/test/peers/**/*.test.ts',
])
