/** Runs whole fleets through faults in simulated time; arguments go to the simulator. */
import { run } from './run.mjs'

const args = process.argv.slice(2).filter((arg) => arg !== '--built')
if (args.length === process.argv.length - 2) await import('./setup.mjs')
// With what has just been installed.
const { bundleProgram } = await import('./bundle-program.mjs')
if (args.includes('--planted')) {
  const { searchPlanted } = await import('./plant-faults.mjs')
  process.exit((await searchPlanted(args.filter((arg) => arg !== '--planted'))) ? 0 : 1)
}
run(process.execPath, [await bundleProgram('packages/simulator', 'src/main.ts'), ...args])
