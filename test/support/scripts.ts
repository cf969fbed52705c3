import { type SpawnSyncReturns, spawnSync } from 'node:child_process'
import { ROOT } from '../source-files.ts'

/** The arguments for Node that print an expression as JSON. It can use the exports of these files of `scripts/`. */
export function evaluation(scripts: readonly string[], expression: string): string[] {
  const imports = scripts.map((script) => `Object.assign(globalThis, await import('./scripts/${script}.mjs'));`)
  return ['--input-type=module', '--eval', `${imports.join('')} console.log(JSON.stringify(${expression}))`]
}

/** Evaluates in a process of its own, because jest cannot load the scripts: they are ES modules. */
export function evaluate(scripts: readonly string[], expression: string, env = {}): SpawnSyncReturns<string> {
  const options = { cwd: ROOT, encoding: 'utf8', env: { ...process.env, ...env } } as const
  return spawnSync(process.execPath, evaluation(scripts, expression), options)
}
