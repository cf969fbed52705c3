import { build } from 'esbuild'

/**
 * Bundles a thread that answers queries into one file, with all its code inside one function. `options` are those of esbuild
 * for the rest of the program.
 *
 * At the top of a bundled module, V8 takes every constant and function for a variable: each use loads and checks it. Inside a
 * function, V8 sees that they never change, and compiles their values into the code.
 */
export function bundleHotThreads(options) {
  return build({
    ...options,
    splitting: false,
    // A field that is undefined until the constructor sets it would be no constant either.
    tsconfigRaw: { compilerOptions: { useDefineForClassFields: false } },
    plugins: [requireBuiltIns, ...options.plugins],
    banner: { js: `${options.banner.js}\nawait (async () => {` },
    footer: { js: '})()' },
  })
}

/** A function cannot hold `import` statements, so Node's own modules are loaded with `require`. */
const requireBuiltIns = {
  name: 'require-built-ins',
  setup({ onLoad, onResolve }) {
    onResolve({ filter: /^node:/ }, ({ path, kind }) =>
      kind === 'import-statement' ? { path, namespace: 'built-in' } : undefined,
    )
    onLoad({ filter: /./, namespace: 'built-in' }, ({ path }) => ({ contents: `module.exports = require('${path}')` }))
  },
}
