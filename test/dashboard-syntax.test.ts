/* The dashboard shares packages with the server, so the type checker would let it use all that Node.js has. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { ROOT } from './source-files.ts'

const FOLDER = join(ROOT, 'packages/cli/dist/bundle/dashboard')
/** What one of Chrome, Firefox and Safari has lacked in the last two years. */
const RECENT =
  /\.(getOrInsert\w*|(to|from|setFrom)(Hex|Base64)|toArray)\b|\.(keys|values|entries)\(\)\.(?!next\b)\w+|\b(Iterator|Temporal)\.|\b(Promise\.try|RegExp\.escape|Error\.isError|Math\.sumPrecise|Symbol\.(dispose|asyncDispose))\b/g

test('the dashboard uses nothing that a browser of the last two years lacks', () => {
  const script = readdirSync(FOLDER).find((name) => name.endsWith('.js'))
  expect(readFileSync(join(FOLDER, script), 'utf8').match(RECENT)).toBeNull()
})

test.each(['map.getOrInsert(key,[])', 'map.values().some(isUp)', 'bytes.toHex()'])(
  '%s counts as too recent',
  (code) => {
    expect(code).toMatch(RECENT)
  },
)
