/** Format and lint of all code, and the types of the source. `npm run format` fixes what it can. */
import { installGenerator } from './manual/build.mjs'
import { runInstalled } from './run.mjs'
import './setup.mjs'

runInstalled('@biomejs/biome/bin/biome', ['check', '.'])
await installGenerator()
for (const project of ['.', 'tsconfig.pure.json', 'packages/dashboard', 'scripts', 'scripts/manual'])
  runInstalled('typescript/bin/tsc', ['-p', project])
