import { readFileSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

/**
 * A plugin for esbuild: names come from the files that define them, not from the index of their package. With the index, every
 * thread would load all that the package has, even with `"sideEffects": false`.
 */
export const directImports = {
  name: 'direct-imports',
  setup({ onLoad }) {
    onLoad({ filter: /\/(packages\/[^/]+|bench)\/src\/.*\.tsx?$/ }, async ({ path }) => ({
      contents: (await readFile(path, 'utf8')).replace(
        /^import \{([^}]*)\} from '@windrose\/([^/']+)'$/gm,
        (_, names, name) =>
          readNames(names)
            .map((one) => importDirectly(one, exportsOf(name)))
            .join('; '),
      ),
      loader: path.endsWith('.tsx') ? 'tsx' : 'ts',
    }))
  },
}

/** The names in the braces of an import or export, without types: as they were, and as they are called from there on. */
function readNames(text) {
  return [...text.matchAll(/(type )?(\w+)(?: as (\w+))?/g)]
    .filter(([, type]) => type === undefined)
    .map(([, , name, as = name]) => ({ name, as }))
}

function importDirectly({ name, as }, exported) {
  const { file, original } = exported.get(name)
  return `import { ${original} as ${as} } from ${JSON.stringify(file)}`
}

const known = new Map()

/** What the index of a package exports: by name the file, and the name there. */
function exportsOf(name) {
  if (known.has(name)) return known.get(name)
  const exported = new Map()
  const index = fileURLToPath(import.meta.resolve(`@windrose/${name}`))
  const lines = readFileSync(index, 'utf8').matchAll(/^export \{([^}]*)\} from '([^']+)'$/gm)
  for (const [, names, file] of lines) {
    for (const { name: original, as } of readNames(names)) {
      exported.set(as, { original, file: join(index, '..', file) })
    }
  }
  known.set(name, exported)
  return exported
}
