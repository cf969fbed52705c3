import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { containsAddress, readPrefix } from '@windrose/ip'
import { ALL_SETS, sampleOf } from './company.ts'
import { scoreDistance } from './extra-distance.ts'
import { readOperators } from './operators.ts'
import { readOptions } from './options.ts'

const root = mkdtempSync(join(tmpdir(), 'windrose-operators-'))
afterAll(() => rmSync(root, { recursive: true }))

const HEAD = 'prefix,operator,lat,lon\n'

function folderWith(files: Record<string, string>): string {
  const folder = mkdtempSync(join(root, 'files-'))
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text)
  return folder
}

test('the score has the share of networks that are sent too far and the mean extra km, by operator and family', () => {
  const rows = ['2001:db8:1::/48,aws,40.74,-74.17', '2001:db8:2::/48,aws,37.55,-121.99', '192.0.2.0/24,aws,52.37,4.9']
  const networks = readOperators(folderWith({ 'a.csv': HEAD + rows.join('\n'), 'README.md': 'No data.' }))
  const answered = [
    ['ewr', 'ewr', 'ams'],
    ['ewr', 'ewr', 'ams'],
    ['ewr', 'fnc', 'nue'],
  ]
  const section = scoreDistance(networks, answered, { name: 'windrose', isOwn: true })
  // Fremont is 4,100 km from Newark, and Nuremberg is 535 km from Amsterdam.
  expect(section.rows).toEqual([
    ['aws', 'IPv6', '2', expect.stringMatching(/^50\.0 \/ 20[45]\d$/), '0.0 / 0', '0.0 / 0'],
    ['aws', 'IPv4', '1', '0.0 / 0', '0.0 / 0', expect.stringMatching(/^0\.0 \/ 53\d$/)],
  ])
  expect(section.goals).toMatchObject([{ value: 50, max: 1 }])
})

test.each(['2001:db8:10::/44', '198.51.100.32/27'])('an address inside %s stands for the network', (text) => {
  const [{ subnet }] = readOperators(folderWith({ 'a.csv': `\uFEFFlon,lat,operator,prefix\r\n1,2,a,${text}\r\n\r\n` }))
  const { prefix } = readPrefix(text)
  expect(containsAddress(prefix, subnet.address)).toBe(true)
  expect(subnet.address).not.toEqual(prefix.address)
})

test.each([
  ['', 'a.csv has no rows'],
  ['prefix,operator,lat\n192.0.2.0/24,a,1', 'a.csv:1: the header has no column "lon"'],
  [`${HEAD}\n192.0.2.0/33,a,1,2`, 'a.csv:3: invalid prefix "192.0.2.0/33"'],
  [`${HEAD}192.0.2.0/24,a,91,2`, 'a.csv:2: invalid lat "91": expected a number from -90 to 90'],
  [`${HEAD}192.0.2.0/24,a,1`, 'a.csv:2: invalid lon ""'],
])('the benchmark refuses the file of operators %j', (text, message) => {
  expect(() => readOperators(folderWith({ 'a.csv': text }))).toThrow(message)
})

test.each([
  ['--operators missing', 'found no CSV file in'],
  ['--data missing', 'users.csv (ENOENT)'],
  ['--against missing', '--against expects the folder of a built checkout'],
  ['--only small', 'the part small needs --against'],
  ['--only smal', 'there is no part "smal"'],
  ['--services 1141', 'invalid --services "1141"'],
])('the benchmark of nearest refuses %s', (args, message) => {
  expect(() => readOptions(args.split(' '), root)).toThrow(message)
})

test('no two services have the same three sites, and the sample is spread over all of them', () => {
  expect(new Set(ALL_SETS.map((set) => [...new Set(set)].sort().join())).size).toBe(1140)
  expect(sampleOf({ services: 1000, sample: 4 })).toEqual([0, 250, 500, 750])
  expect(sampleOf({ services: 2, sample: 30 })).toEqual([0, 1])
})
