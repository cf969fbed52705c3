// Writes schema/windrose.schema.json and docs/configuration-keys.md from the schema that the program checks with.
// Run `npm run build` before.
import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { RESTART_RULES } from '../../snapshot/dist/reload/restart-keys.js'
import { configurationJsonSchema } from '../dist/index.js'
import { printReference } from '../dist/reference/print-reference.js'

const file = fileURLToPath(new URL('../schema/windrose.schema.json', import.meta.url))
writeFileSync(file, JSON.stringify(configurationJsonSchema()))
execFileSync('npx', ['biome', 'format', '--write', file], { stdio: 'inherit' })
writeFileSync(new URL('../../../docs/configuration-keys.md', import.meta.url), printReference(RESTART_RULES))
