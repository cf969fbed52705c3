import { join } from 'node:path'
import { build } from 'esbuild'
import { directImports } from './release/direct-imports.mjs'
import { ROOT } from './run.mjs'

/**
 * Joins the file SOURCE, below FOLDER, and all it imports, as Node runs it. Gives the path of the result, in FOLDER/dist.
 * @param {string} folder
 * @param {string} [source]
 * @param {{ path: string, contents: string }} [changed] One file, and what to take for it.
 */
export async function bundleProgram(folder, source = 'main.ts', changed = undefined) {
  const outfile = join(ROOT, folder, changed === undefined ? 'dist/main.mjs' : 'dist/changed.mjs')
  const change = {
    name: 'change',
    setup: ({ onLoad }) =>
      onLoad({ filter: /\.ts$/ }, ({ path }) =>
        path === changed?.path ? { contents: changed.contents, loader: 'ts' } : undefined,
      ),
  }
  await build({
    entryPoints: [join(ROOT, folder, source)],
    outfile,
    bundle: true,
    format: 'esm',
    platform: 'node',
    target: 'node26',
    external: ['koffi'],
    // For libraries that are CommonJS.
    banner: { js: "const require = (await import('node:module')).createRequire(import.meta.url)" },
    // Tests run as CommonJS, from the sources.
    define: { __dirname: JSON.stringify(join(ROOT, 'test')) },
    plugins: [change, directImports],
  })
  return outfile
}
