/**
 * Runs before each test file, and disables the AsyncLocalStorage of the files before it.
 *
 * Jest 30 makes one for each file and never disables it. Node.js 20 and 22 copy every enabled one to each new promise, so a worker
 * would get slower with each file. A storage that is still in use enables itself again with its next `run`.
 */
const { prototype } = require('node:async_hooks').AsyncLocalStorage

// This module is loaded again for each file, but Node's own modules are not.
const USED = Symbol.for('windrose.usedStorages')

if (prototype[USED] === undefined) {
  const { run } = prototype
  prototype[USED] = new Set()
  prototype.run = function (...args) {
    prototype[USED].add(this)
    return run.apply(this, args)
  }
}
for (const storage of prototype[USED]) storage.disable()
prototype[USED].clear()
