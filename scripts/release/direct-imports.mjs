import { readFileSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { ROOT } from '../run.mjs'

/**
 * A plugin for esbuild: packages are read from their sources, and names come from the files that define them, not from the
 * index of their package. With the index, every thread would load all that the package has.
 */
export const directImports = {
  name: 'direct-imports',
  setup({ onLoad, onResolve }) {
    onResolve({ filter: /^@windrose\// }, ({ path }) => {
      const [, name, file = 'index'] = /^@windrose\/([^/]+)(?:\/(.+))?$/.exec(path)
      return { path: join(sourcesOf(name), `${file}.ts`) }
    })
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

const sourcesOf = (name) => join(ROOT, 'packages', name, 'src')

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
  const lines = readFileSync(join(sourcesOf(name), 'index.ts'), 'utf8').matchAll(
    /^export \{([^}]*)\} from '([^']+)'$/gm,
  )
  for (const [, names, file] of lines) {
    for (const { name: original, as } of readNames(names)) {
      exported.set(as, { original, file: join(sourcesOf(name), file) })
    }
  }
  known.set(name, exported)
  return exported
}
