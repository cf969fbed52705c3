/** Format and lint of all code, and the types of the source. `npm run format` fixes what it can. */
import { runInstalled } from './run.mjs'
import './build.mjs'

runInstalled('@biomejs/biome/bin/biome', ['check', '.'])
runInstalled('typescript/bin/tsc', ['-p', 'scripts'])
