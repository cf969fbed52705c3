// Runs once in each worker of jest-light-runner, which knows neither TypeScript nor time limits.
import { register } from 'node:module'
import { promisify } from 'node:util'
import { TIMEOUT_MS } from './settings.mjs'

process.setSourceMapsEnabled(true)
register('./hooks.mjs', import.meta.url)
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

function limited(body, ms = TIMEOUT_MS) {
  return async (...args) => {
    let timer = null
    const late = new Promise((_, reject) => {
      timer = setTimeout(() => reject(new Error(`not within ${ms} ms: the test or hook did not end`)), ms)
    })
    try {
      await Promise.race([body(...args), late])
    } finally {
      clearTimeout(timer)
    }
  }
}
