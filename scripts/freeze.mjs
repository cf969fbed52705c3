// @ts-check
/** Records what the release at a commit offers and stores: `npm run freeze -- COMMIT`. See test/releases/README.md. */
import './setup.mjs'
import { createRequire } from 'node:module'

const { bundleProgram } = await import('./bundle-program.mjs')
// The bundle contains CommonJS libraries, which load Node's modules with `require`.
globalThis.require = createRequire(import.meta.url)
await import(await bundleProgram('test/releases', 'freeze.ts'))
