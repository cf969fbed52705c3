// Runs once in each worker of jest-light-runner, which knows neither TypeScript nor time limits.
import { registerHooks } from 'node:module'
import { setImmediate } from 'node:timers/promises'
import { promisify } from 'node:util'
import { load, resolve } from './hooks.mjs'
import { TIMEOUT_MS } from './settings.mjs'

process.setSourceMapsEnabled(true)
registerHooks({ resolve, load })
// A socket that a failed test has left open must not keep the worker for ever.
process.on('disconnect', () => process.exit())

for (const name of ['beforeAll', 'beforeEach', 'afterEach', 'afterAll']) {
  const declare = globalThis[name]
  globalThis[name] = (body, ms) => declare(limited(withoutCallback(body), ms))
}
const { test } = globalThis
globalThis.test = Object.assign((name, body, ms) => test(name, limited(withoutCallback(body), ms)), {
  each: (table) => (name, body, ms) => test.each(table)(name, limited(body, ms)),
  skip: test.skip,
  only: test.only,
})
globalThis.it = globalThis.test

/** A body with a parameter says that it has ended by calling it. */
function withoutCallback(body) {
  return body.length === 0 ? body : () => promisify(body)()
}

/** As in jest's sandbox, a body also fails if it takes too long, or if an error is thrown that nothing catches. */
function limited(body, ms = TIMEOUT_MS) {
  return async (...args) => {
    let fail = null
    const failed = new Promise((_, reject) => {
      fail = reject
    })
    const timer = setTimeout(() => fail(new Error(`not within ${ms} ms: the test or hook did not end`)), ms)
    process.on('uncaughtException', fail)
    try {
      await Promise.race([body(...args), failed])
      // Node.js reports an unhandled rejection only when the event loop turns, and the runner never lets it.
      await Promise.race([setImmediate(), failed])
    } finally {
      clearTimeout(timer)
      process.off('uncaughtException', fail)
    }
  }
}
