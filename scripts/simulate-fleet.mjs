/** Runs whole fleets through faults in simulated time; arguments go to the simulator. */
import { run } from './run.mjs'

const args = process.argv.slice(2).filter((arg) => arg !== '--built')
if (args.length === process.argv.length - 2) await import('./setup.mjs')
// With what has just been installed.
const { bundleProgram } = await import('./bundle-program.mjs')
const { bundleWithout, searchPlanted } = await import('./plant-faults.mjs')
if (args.includes('--planted')) {
  process.exit((await searchPlanted(args.filter((arg) => arg !== '--planted'))) ? 0 : 1)
}
const program = args.includes('--without')
  ? await bundleWithout(args.splice(args.indexOf('--without'), 2)[1])
  : await bundleProgram('packages/simulator', 'src/main.ts')
run(process.execPath, [program, ...args])
