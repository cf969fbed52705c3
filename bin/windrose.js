#!/usr/bin/env node
// The command in a checkout. A package has packages/cli/bin/windrose.js in this place.
import { existsSync } from 'node:fs'

if (!existsSync(new URL('../packages/cli/dist/bundle/main.js', import.meta.url))) {
  console.error('windrose is not built: run "npm run setup" in a checkout, or install with npm and its scripts enabled')
  process.exit(1)
}
await import('../packages/cli/bin/windrose.js')
