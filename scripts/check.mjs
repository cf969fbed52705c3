/** Format and lint of all code, and the types of the source. `npm run format` fixes what it can. */
import { installGenerator } from './manual/build.mjs'
import { runInstalled } from './run.mjs'
import './build.mjs'

runInstalled('@biomejs/biome/bin/biome', ['check', '.'])
await installGenerator()
for (const project of ['scripts', 'scripts/manual', 'scripts/reference'])
  runInstalled('typescript/bin/tsc', ['-p', project])
