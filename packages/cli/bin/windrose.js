#!/usr/bin/env node
// SIGHUP would end a server while its code loads. It has not read its configuration yet, so there is nothing to reload.
if (process.argv[2] === 'serve') process.on('SIGHUP', () => undefined)
await import('../dist/bundle/main.js')
