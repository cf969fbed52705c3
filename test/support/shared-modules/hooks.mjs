// These module hooks of Node.js do for jest-light-runner what `transform` and `moduleNameMapper` do in jest's sandbox.
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { transformSync } from '@swc/core'

const ROOT = new URL('../../../', import.meta.url).href
const HELPER = /^test\/|\/testing\//
const SWC = {
  swcrc: false,
  sourceMaps: 'inline',
  inlineSourcesContent: false,
  jsc: { parser: { syntax: 'typescript' }, target: 'esnext' },
}

export function resolve(specifier, context, next) {
  // The hooks also see each `require` of a library, which must not be redirected.
  if (context.parentURL?.includes('/node_modules/') && !specifier.startsWith('file:')) return next(specifier, context)
  if (specifier === 'fast-check') return next(`${ROOT}test/support/seeded-fast-check.cjs`, context)
  const resolved = next(specifier, context)
  if (!resolved.url.endsWith('.ts')) return resolved
  const url = new URL(resolved.url)
  // The runner adds a query to each test file. With it, the file gets helpers of its own, which may count or call `afterEach`.
  if (HELPER.test(url.href.replace(ROOT, ''))) url.search = new URL(context.parentURL).search
  return { url: url.href, shortCircuit: true }
}

export function load(url, context, next) {
  if (!new URL(url).pathname.endsWith('.ts')) return next(url, context)
  const filename = fileURLToPath(url)
  const text = readFileSync(filename, 'utf8').replace(/\b__(dirname|filename)\b/g, 'import.meta.$1')
  // A spy that stayed would change the product for the next file.
  const end = filename.endsWith('.test.ts') ? '\nafterAll(() => jest.restoreAllMocks())' : ''
  return { format: 'module', source: transformSync(text + end, { ...SWC, filename }).code, shortCircuit: true }
}
