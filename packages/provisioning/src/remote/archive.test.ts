import { gzipSync } from 'node:zlib'
import fc from 'fast-check'
import { asArchive, judgeArchive } from './archive.ts'

const linkTo = (version) => `../lib/windrose/${version}/bin/windrose.js`

test.each([
  ['x86_64\n\n', { installed: '', effect: 'upgrade', problem: undefined }],
  [`x86_64\n${linkTo('0.9.0')}\n`, { installed: '0.9.0', effect: 'upgrade' }],
  [`x86_64\n${linkTo('0.10.0')}\nnot-installed`, { effect: 'none', problem: undefined }],
  [`x86_64\n${linkTo('0.11.0')}\n`, { effect: 'downgrade' }],
  ['x86_64\n../lib/node_modules/windrose/bin/windrose.js\n', { installed: '' }],
  ['aarch64\n\n', { problem: 'it needs the archive for aarch64, not x86_64' }],
  [`x86_64\n${linkTo('0.9.0')}\ninstalled`, { problem: expect.stringContaining('has the Debian package') }],
])('for a machine that says %j, the archive of 0.10.0 is %j', (said, offer) => {
  expect(judgeArchive('0.10.0', 'x86_64', said)).toMatchObject(offer)
})

test.each([
  ['windrose-0.7.0-linux-aarch64/files/', true],
  ['windrose-0.7.0-manual/', false],
  ['package/package.json', false],
  ['windrose-0.7.0;reboot-linux-x86_64/', false],
])('a file that begins with %s is an archive of windrose: %s', (name, isArchive) => {
  expect(asArchive(gzipSync(name)) !== undefined).toBe(isArchive)
})

test('any other octets are no archive', async () => {
  await fc.assert(
    fc.property(fc.uint8Array(), (octets) =>
      [octets, gzipSync(octets)].every((bytes) => asArchive(bytes) === undefined),
    ),
  )
})
