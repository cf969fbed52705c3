import { writeFileSync } from 'node:fs'
import { configurationJsonSchema } from '../../packages/config/src/index.ts'
import { generatePages } from './pages.ts'

writeFileSync('packages/config/schema/windrose.schema.json', JSON.stringify(configurationJsonSchema()))
for (const [file, text] of await generatePages()) writeFileSync(file, text)
