import { existsSync, readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import {
  codeOf,
  FEATURE_PACKAGES,
  packagesInOrder,
  ROOT,
  SERVER_PACKAGES,
  type SourceFile,
  sourcesOf,
} from './source-files.ts'

const PACKAGES = packagesInOrder()
const PATH_PACKAGES = ['text', 'ip', 'dns', 'zone', 'steering', 'nameserver']
const SOURCES = PACKAGES.flatMap(sourcesOf)

describe('the packages', () => {
  test('every package is found by its exports, which point at its source', () => {
    const manifests = PACKAGES.filter((name) => name !== 'dashboard').map((name) =>
      JSON.parse(readFileSync(join(ROOT, 'packages', name, 'package.json'), 'utf8')),
    )
    for (const { exports } of manifests) expect(exports).toEqual({ '.': './src/index.ts', './*': './src/*.ts' })
  })

  test.each(PACKAGES)('%s imports only packages before it, and lists them in its package.json', (name) => {
    const manifest = JSON.parse(readFileSync(join(ROOT, 'packages', name, 'package.json'), 'utf8')) as {
      dependencies?: Record<string, string>
    }
    const before = PACKAGES.slice(0, PACKAGES.indexOf(name)).map((earlier) => `@windrose/${earlier}`)
    const listed = Object.keys(manifest.dependencies ?? {})
    const imported = sourcesOf(name).flatMap(({ imports }) => imports.filter((specifier) => !isOwnFile(specifier)))
    const foreign = imported.filter((specifier) => !specifier.startsWith('node:')).map(packageOf)
    expect(foreign.filter((specifier) => specifier.startsWith('@windrose/') && !before.includes(specifier))).toEqual([])
    expect([...new Set(foreign)].filter((specifier) => !listed.includes(specifier))).toEqual([])
    expect(listed.filter((dependency) => dependency.startsWith('@windrose/') && !before.includes(dependency))).toEqual(
      [],
    )
  })

  test('docs/architecture.md draws which packages import which', () => {
    const reached = new Map<string, ReadonlySet<string>>()
    const drawing = PACKAGES.flatMap((name) => {
      const manifest = readFileSync(join(ROOT, 'packages', name, 'package.json'), 'utf8')
      const imported = [...manifest.matchAll(/"@windrose\/(.+)": "workspace:/g)].map((match) => match[1]!)
      reached.set(name, new Set(imported.flatMap((dependency) => [dependency, ...reached.get(dependency)!])))
      const nearest = imported.filter((dependency) => !imported.some((other) => reached.get(other)!.has(dependency)))
      return nearest.length === 0 ? [] : [`  ${name} --> ${nearest.join(' & ')}`]
    })
    const page = readFileSync(join(ROOT, 'docs/architecture.md'), 'utf8')
    expect(/```mermaid\ngraph BT\n(.*?)\n```/s.exec(page)?.[1]?.split('\n')).toEqual(drawing)
  })

  test.each(PACKAGES)('%s begins with what it does, and names files to read that exist', (name) => {
    const folder = join(ROOT, 'packages', name, 'src')
    const text = readFileSync(join(folder, name === 'dashboard' ? 'main.tsx' : 'index.ts'), 'utf8')
    const header = /^\/\*\*.*?\*\//s.exec(text)?.[0] ?? ''
    expect(header).toMatch(/Read `\S+` first/)
    const named = [...header.matchAll(/`(\w\S*(?:\.tsx?|\/))`/g)].map(([, path]) => path)
    expect(named.filter((path) => !existsSync(join(folder, path)))).toEqual([])
  })

  test('import other packages through their index', () => {
    const bypasses = SOURCES.flatMap(({ path, imports }) =>
      imports.filter((target) => /^@windrose\/.+\//.test(target)).map((target) => `${path} -> ${target}`),
    )
    expect(bypasses).toEqual([])
  })

  test('never reach into another package by a relative path', () => {
    const trespassers = SOURCES.flatMap((source) =>
      source.imports
        .filter((target) => isOwnFile(target) && !target.startsWith(`packages/${source.package}/src/`))
        .map((target) => `${source.path} -> ${target}`),
    )
    expect(trespassers).toEqual([])
  })
})

describe('the files', () => {
  test('files have no circular imports, including type imports', () => {
    expect(circles(SOURCES)).toEqual([])
  })

  test('files hold at most 400 lines', () => {
    const long = SOURCES.filter(({ text }) => text.split('\n').length > 400).map(({ path }) => path)
    expect(long.filter((path) => !GENERATED.includes(path))).toEqual([])
  })

  test('a folder holds at most 25 source files', () => {
    const folders = SOURCES.map(({ path }) => dirname(path))
    expect([...new Set(folders)].filter((folder) => folders.filter((other) => other === folder).length > 25)).toEqual(
      [],
    )
  })

  test('files are named for what they hold', () => {
    const vague = /(^|\/)(utils?|helpers?|common|misc|shared|manager|handler)(-|\.ts$)/
    expect(SOURCES.map(({ path }) => path).filter((path) => vague.test(path))).toEqual([])
  })

  test('files list what they export by name', () => {
    expect(SOURCES.filter(({ text }) => /^export \*/m.test(text)).map(({ path }) => path)).toEqual([])
  })
})

describe('the path packages', () => {
  const sources = SOURCES.filter((source) => PATH_PACKAGES.includes(source.package))

  test('the path packages are compiled without Node and without the DOM', () => {
    const { compilerOptions, include } = JSON.parse(readFileSync(join(ROOT, 'tsconfig.pure.json'), 'utf8'))
    expect(compilerOptions).toEqual({ types: [] })
    expect(include).toEqual(PATH_PACKAGES.map((name) => `packages/${name}/src`))
  })

  test("import nothing that is not the project's own", () => {
    const foreign = sources.flatMap(({ imports }) => imports.filter((specifier) => !isOwnFile(specifier)))
    expect(foreign.filter((specifier) => !specifier.startsWith('@windrose/'))).toEqual([])
  })

  test.each([
    ['wait', /\b(async|await|Promise|setTimeout|setInterval|setImmediate|queueMicrotask)\b/],
    ['throw', /\b(throw|try|catch)\b/],
    ['read the time', /\b(Date\.now|new Date\(\)|performance|hrtime)\b/],
    ['create random numbers', /\b(Math\.random|crypto|randomBytes)\b/],
    ['use the machine', /\b(process|Buffer|require|globalThis|console)\s*[.(]/],
  ])('never %s', (_, forbidden) => {
    expect(linesWith(forbidden, sources)).toEqual([])
  })
})

describe('the host', () => {
  const REAL_HOST = 'packages/server/src/host/'
  const hosted = SOURCES.filter(
    ({ package: name, path }) =>
      [...SERVER_PACKAGES, 'fleet', 'store', 'snapshot'].includes(name) && !path.startsWith(REAL_HOST),
  )

  test.each([
    // The idle limit of a socket is not a timer of the program.
    ['timers', /(?<!socket\.)\b(setTimeout|setInterval|setImmediate|AbortSignal\.timeout)\b/],
    ['the time', /\b(Date\.now|Date\(\)|new Date\b(?!\()|performance|hrtime)/],
    ['random numbers', /\b(Math\.random|random[A-Z]\w*|getRandomValues)\b/],
    // The names of HTTP's status codes are constants.
    ['the process', /(?<![.\w])((?<!\{ STATUS_CODES \} = )process\.|(?<!async )fetch\()/],
    ['a real part of the host', /\breal(Machine|Clock|Chance|Disk|DnsClient|Host)\b/],
    ['files', /(?<![.\w])(readRegularFile|readText|readSecret|replaceFile|replaceFileSync)\(/],
    ['the network', /(?<![.\w])(askServer|exchangeUdp|descriptorLimit)\(/],
  ])('only the real host uses %s', (_, forbidden) => {
    expect(linesWith(forbidden, hosted)).toEqual([])
  })

  test("only the real host imports Node's modules for files, timers, threads and sockets", () => {
    const forbidden =
      /^import (?!type\b)[^']*'node:(fs|timers|perf_hooks|worker_threads|child_process|os|dns|dgram|tls|https|zlib)\b/m
    expect(hosted.filter(({ text }) => forbidden.test(text)).map(({ path }) => path)).toEqual([])
  })

  test('files are read synchronously only at the start, or in a thread that compiles', () => {
    const blocking = /\b(statSync|readSync|pollSync|readRegularFile|readText|readSecret)\(/
    const names = hosted.filter(({ text }) => blocking.test(text)).map(({ path }) => path.split('/').at(-1))
    expect(names.sort()).toEqual([
      'compile-geography.ts',
      // The exception: see docs/decisions/a-hanging-disk-fails.md.
      'countries.ts',
      'read-once.ts',
      'saved-map.ts',
      'source-journal.ts',
      'token-file.ts',
      'zone-serials.ts',
    ])
  })

  test('only the index of the server imports the real host', () => {
    const importers = hosted.filter(({ imports }) => imports.some((target) => target.startsWith(REAL_HOST)))
    expect(importers.map(({ path }) => path)).toEqual(['packages/server/src/index.ts'])
  })
})

describe('the features', () => {
  const inFeatures = SOURCES.filter(({ package: name, path }) => FEATURE_PACKAGES.includes(name) && folderOf(path))

  test('features.ts starts each folder of the packages of features, from the file with its name', () => {
    const { text } = SOURCES.find(({ path }) => path === 'packages/server/src/features.ts')!
    const mains = new Set(inFeatures.map(({ path }) => `${folderOf(path)}/${basename(folderOf(path))}.ts`))
    const starts = [...mains].map(
      (main) => /^export function (start\w+)/m.exec(readFileSync(join(ROOT, main), 'utf8'))[1],
    )
    expect([starts.length > 30, starts.filter((start) => !text.includes(` ${start}(`))]).toEqual([true, []])
  })

  test('the agent imports no feature', () => {
    const imported = SOURCES.filter(({ path }) => folderOf(path) === 'packages/server/src/agent').flatMap(
      ({ imports }) => imports,
    )
    expect(FEATURE_PACKAGES.filter((name) => imported.includes(`@windrose/${name}`))).toEqual([])
  })

  test('the alarm uses neither verdicts nor incidents, so that their faults cannot silence it', () => {
    const ALARM = 'packages/monitoring/src/alarm'
    const alarm = SOURCES.filter(({ path }) => folderOf(path) === ALARM)
    const imported = alarm.flatMap(({ imports }) => imports)
    expect([...new Set(imported.filter(isOwnFile).map(folderOf))]).toEqual([ALARM])
    expect(FEATURE_PACKAGES.filter((name) => imported.includes(`@windrose/${name}`))).toEqual([])
    const conclusions =
      /verdict|incident|unserved|transitions|\bvotes\b|\bcell|healthOf|poolHealth|createReporter|problems\.all/i
    expect(linesWith(conclusions, alarm)).toEqual([])
  })

  test('features do not import each other in a circle, including type imports', () => {
    const folders = Map.groupBy(inFeatures, ({ path }) => folderOf(path))
    const nodes = [...folders].map(([path, files]) => ({
      path,
      imports: files.flatMap(({ imports }) => imports.map(folderOf)).filter((other) => other !== path),
    }))
    expect(circles(nodes)).toEqual([])
  })
})

describe('the folders', () => {
  test('the folders of a package do not import each other in a circle, types aside', () => {
    expect(circles(linkSiblings(SOURCES))).toEqual([])
  })

  test('a circle is found below the top of a package, and through a file beside the folders', () => {
    const file = (path, ...valueImports) => ({
      path: `packages/p/src/${path}`,
      valueImports: valueImports.map((other) => `packages/p/src/${other}`),
    })
    expect(circles(linkSiblings([file('a/b/1.ts', 'a/c/1.ts'), file('a/c/2.ts', 'a/b/2.ts')]))).toHaveLength(1)
    expect(circles(linkSiblings([file('a/1.ts', 'top.ts'), file('top.ts', 'a/2.ts')]))).toHaveLength(1)
  })

  test('each layer of the fleet imports only earlier ones, including type imports', () => {
    const LAYERS = ['table', 'replication', 'votes', 'verdicts', 'problems', 'state', '']
    const layerOf = (path: string) => LAYERS.indexOf(basename(folderOf(path)))
    const upward = sourcesOf('fleet').flatMap(({ path, imports }) =>
      imports
        .filter((target) => isOwnFile(target) && layerOf(target) > layerOf(path))
        .map((target) => `${path} -> ${target}`),
    )
    expect(upward).toEqual([])
  })
})

test('one file knows how the health table lies in memory', () => {
  const layout =
    /([hH]ealth|checked)(\(\))?\.(cells|roundTrips)(\[|\.(?!slice\(\))\w+)|\bview \* \w*\.?endpoints|unpackHealth/
  const knowing = SOURCES.filter(({ text }) => layout.test(codeOf(text))).map(({ path }) => path)
  expect(knowing).toEqual(['packages/steering/src/health/health-table.ts'])
})

/** The folder at the top of its package that has a file; empty for other files and for names of packages. */
function folderOf(path: string): string {
  return /^packages\/[^/]+\/src\/[^/]+(?=\/)/.exec(path)?.[0] ?? ''
}

/** What the entries of each folder import of each other. A subfolder is one entry, with all that is below it. */
function linkSiblings(sources: readonly Pick<SourceFile, 'path' | 'valueImports'>[]) {
  const links = sources.flatMap(({ path, valueImports }) =>
    valueImports.filter(isOwnFile).map((target) => {
      const from = path.split('/')
      const to = target.split('/')
      const depth = 1 + from.findIndex((name, i) => name !== to[i])
      return { from: from.slice(0, depth).join('/'), to: to.slice(0, depth).join('/') }
    }),
  )
  return [...Map.groupBy(links, ({ from }) => from)].map(([path, own]) => ({ path, imports: own.map(({ to }) => to) }))
}

/** Files that a script generates from data may be longer. */
const GENERATED = ['packages/geo/src/countries/country-coordinates.ts']

function linesWith(code: RegExp, sources: readonly SourceFile[]): string[] {
  return sources.flatMap(({ path, text }) =>
    codeOf(text)
      .split('\n')
      .flatMap((line) => (code.test(line) ? [`${path}: ${line.trim()}`] : [])),
  )
}

function isOwnFile(specifier: string): boolean {
  return specifier.startsWith('packages/')
}

function packageOf(specifier: string): string {
  return specifier
    .split('/')
    .slice(0, specifier.startsWith('@') ? 2 : 1)
    .join('/')
}

/** Every circular import that a depth-first search finds, as a chain of paths. */
function circles(sources: readonly Pick<SourceFile, 'path' | 'imports'>[]): string[] {
  const byPath = new Map(sources.map((source) => [source.path, source]))
  const found: string[] = []
  const done = new Set<string>()
  const walk = (path: string, trail: readonly string[]): void => {
    if (trail.includes(path)) {
      found.push([...trail.slice(trail.indexOf(path)), path].join(' -> '))
      return
    }
    if (done.has(path)) return
    for (const next of byPath.get(path)?.imports ?? []) if (isOwnFile(next)) walk(next, [...trail, path])
    done.add(path)
  }
  for (const { path } of sources) walk(path, [])
  return found
}
