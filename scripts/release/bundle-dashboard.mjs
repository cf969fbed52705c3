/** Builds the operators' page into static files: index.html, and a script and a style with a digest in their names. */
import { readFile, writeFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { basename, join } from 'node:path'
import { build } from 'esbuild'
import { ROOT } from '../run.mjs'
import { directImports } from './direct-imports.mjs'

/** Writes the files into the folder `out`. Returns esbuild's list of what went into them. */
export async function bundleDashboard(out) {
  const source = join(ROOT, 'packages/dashboard')
  const { metafile } = await build({
    entryPoints: [join(source, 'src/main.tsx'), join(source, 'src/style.css')],
    outdir: out,
    entryNames: 'dashboard-[hash]',
    absWorkingDir: ROOT,
    bundle: true,
    minify: true,
    metafile: true,
    format: 'esm',
    target: 'es2023',
    charset: 'utf8',
    // Calls of `h` are shorter than those of the automatic runtime, which names `children` in each element.
    tsconfigRaw: { compilerOptions: { jsx: 'react', jsxFactory: 'h', jsxFragmentFactory: 'Fragment' } },
    inject: [createRequire(join(source, 'package.json')).resolve('preact')],
    legalComments: 'none',
    logLevel: 'warning',
    plugins: [directImports],
  })
  const names = Object.keys(metafile.outputs).map((file) => basename(file))
  const page = await readFile(join(source, 'src/index.html'), 'utf8')
  const linked = page.replace(/dashboard\.(js|css)/g, (_, kind) => names.find((name) => name.endsWith(`.${kind}`)))
  await writeFile(join(out, 'index.html'), linked)
  return metafile
}
