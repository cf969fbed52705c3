import { Value } from '@windrose/system'
import { keepLog } from './keep-log.ts'
import { NotificationLog } from './notification-log.ts'

const IN_FILE = { '05941a10/fra': { status: 'down', at: 2 } }
const IN_HISTORY = { '05941a10/iad': { status: 'down', at: 1 } }

test.each([
  ['its file', { told: IN_FILE }, IN_FILE],
  ['the history if it has no file', undefined, IN_HISTORY],
  ['the history if it was killed before its file had them', { told: {} }, IN_HISTORY],
])('a server takes the sent notifications from %s, and saves them', async (_, content, expected) => {
  const saved = [content]
  const file = { load: () => content, save: async (next) => saved.push(next()) }
  const server = { stateFile: () => file, lifecycle: { ownsState: new Value(true) } }
  const history = { files: { newest: async (kind) => (kind === 'told' ? [{ kind, at: 1, told: IN_HISTORY }] : []) } }
  const ledger = new NotificationLog({ parts: { share: () => ({ publish: () => undefined }) } })
  ledger.learn(await keepLog(server, history, ledger))
  expect([ledger.current, saved.at(-1)]).toEqual([expected, { told: expected }])
})
