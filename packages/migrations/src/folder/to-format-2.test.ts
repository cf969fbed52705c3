import { toFormat2 } from './to-format-2.ts'

test.each([
  ['Windows-1252', 'latin1', ''],
  ['UTF-8 with a mark', 'utf8', '\ufeff'],
])('a file in %s keeps all its octets but those of the earlier key', (_, encoding, mark) => {
  const file = (key) => Buffer.from(`${mark}geo: { ${key}: [{ comment: "B\u00fcro" }] }\r\n`, encoding)
  const files = new Map([
    ['operator/members.yaml', Buffer.from('zone: example.com')],
    ['gslb/gslb.yaml', file('overrides')],
  ])
  const folder = { dir: '.', list: (path) => (path === 'gslb' ? ['gslb.yaml'] : []), read: (path) => files.get(path) }
  expect(toFormat2(folder).files.get('gslb/gslb.yaml')).toEqual(file('networks'))
})
