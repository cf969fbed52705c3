// @ts-check
/** Rewrites the JSON Schema, and the parts of the manual that are generated from the source. */
import './setup.mjs'
import { run, runInstalled } from './run.mjs'

// With what has just been installed.
const { bundleProgram } = await import('./bundle-program.mjs')
run(process.execPath, [await bundleProgram('scripts/reference')])
runInstalled('@biomejs/biome/bin/biome', ['format', '--write', 'packages/config/schema'])
