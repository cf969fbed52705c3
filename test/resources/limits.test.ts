import { mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ROOT } from '../source-files.ts'
import { Running, WINDROSE } from '../support/processes.ts'

const ZONE = '$TTL 60\n@ SOA ns.example.net. h 1 2 3 4 5\n@ NS ns.example.net.\n'
const SERVICE = 'sites: { p: {} }\nservices:\n  web: { policy: failover, pools: { p: [192.0.2.1] } }\n'
const list = (count, item, separator = '\n') => Array.from({ length: count }, (_, i) => item(i)).join(separator)
const zone = (lines, keys = '') => ({
  'windrose.yaml': `${SERVICE}zones: { z.test: { records: zone${keys} } }`,
  zone: `${ZONE}${lines}\n`,
})
const yaml = (text) => ({ 'windrose.yaml': text })
const networks = (content) => ({ 'windrose.yaml': `${SERVICE}geo: { networks: [n.csv] }`, 'n.csv': content })
/** A file that is this long, but takes no room. */
const padded = (size, head = '') => ({ size, head })

/** By the rows of docs/limits.md: the files that have so much. */
const INPUTS = {
  'all files of a configuration together': (n) => ({ ...zone(''), zone: padded(n) }),
  '`windrose.yaml`, or an included file': (n) => yaml('#'.repeat(n)),
  'levels of nesting in YAML': (n) => yaml(`x-a: ${'['.repeat(n)}${']'.repeat(n)}`),
  'YAML values that are repeated by references to anchors (`*name`)': (n) =>
    yaml(`x-a: &a [${list(999, () => 1, ',')}]\nx-b: [${list(Math.ceil(n / 1000), () => '*a', ',')}]`),
  'a CSV file of networks, or a geofeed': (n) => networks(padded(n, `prefix,site\n${'#\n'.repeat(40_000)}`)),
  'networks in such a file': (n) => networks(`prefix,site\n${'10.0.0.0/8,p\n'.repeat(n)}`),
  'lines of a `steer_file`': (n) => ({ ...zone('', ', steer_file: names'), names: list(n, (i) => `n${i} web`) }),
  'levels of `$INCLUDE`': (n) => ({
    ...zone('$INCLUDE 0'),
    ...Object.fromEntries(Array.from({ length: n }, (_, i) => [i, i + 1 < n ? `$INCLUDE ${i + 1}\n` : ''])),
  }),
  'records of one `$GENERATE`': (n) => zone(`$GENERATE 1-${n} h$ A 192.0.2.1`),
  'a file of a DNSSEC key': (n) => ({
    ...zone('', ', dnssec: { keys: . }'),
    'Kz.test.+013+00001.key': padded(n),
    'Kz.test.+013+00001.private': '',
  }),
  '`windrose init --zone-file`': (n) => ({
    args: ['init', '--zone', 'z.test', '--site', 'fra=192.0.2.1', '--check', 'none', '--zone-file', 'zone'],
    zone: padded(n),
  }),
  'records that its `$GENERATE` lines make': (n) => ({
    args: ['init', '--zone', 'z.test', '--site', 'fra=192.0.2.1', '--check', 'none', '--zone-file', 'zone'],
    ...zone(`$GENERATE 1-50000 a$ A 192.0.2.1\n$GENERATE 50001-${n} a$ A 192.0.2.1`),
  }),
  'addresses that it copies': (n) => ({
    args: ['init', '--zone', 'z.test', '--site', 'fra=192.0.2.1', '--check', 'none', '--zone-file', 'zone'],
    zone: `$TTL 60\n$GENERATE 1-11 www A 192.0.2.$\n$GENERATE 1-${Math.ceil(n / 11)} ftp$ CNAME www`,
  }),
  'a password file, token file or certificate file that a command reads': (n) => ({
    args: ['drain', 'p', '--reason', 'x', '--api', 'http://127.0.0.1:1', '--token-file', 'token'],
    token: padded(n),
  }),
  'bytes of a name': (n) => zone(`${`${'a'.repeat(63)}.`.repeat(3)}${'a'.repeat(n - 201)} A 192.0.2.1`),
  'bytes of a label': (n) => zone(`${'a'.repeat(n)} A 192.0.2.1`),
  'bytes of one string in a TXT record': (n) => zone(`a TXT "${'a'.repeat(n)}"`),
  'bytes of the data of a record': (n) => zone(`a TXT ${list(n / 256, () => `"${'a'.repeat(255)}"`, ' ')}`),
  'addresses in an answer': (n) => yaml(SERVICE.replace('policy', `answers: ${n}, policy`)),
  'weight of an endpoint': (n) => yaml(SERVICE.replace('192.0.2.1', `{ address: 192.0.2.1, weight: ${n} }`)),
  'services that are nested in one service': (n) =>
    yaml(`${SERVICE}  all: { policy: failover, pools: { ${list(n, (i) => `p${i}: { service: web }`, ', ')} } }`),
  "characters of a site's title": (n) => yaml(`sites: { p: { title: ${'a'.repeat(n)} } }`),
  'labels for an Alertmanager': (n) =>
    yaml(
      `notify: [{ url: "http://127.0.0.1:1", format: alertmanager, labels: { ${list(n, (i) => `l${i}: a`, ', ')} } }]`,
    ),
  'sources that are a file or an SRV name, in all pools together': (n) =>
    yaml(SERVICE.replace('[192.0.2.1]', `{ sources: { ${list(n, (i) => `s${i}: { file: a }`, ', ')} } }`)),
  '`geo.preferred_sites`': (n) => yaml(`geo: { preferred_sites: ${n} }`),
}

const page = readFileSync(join(ROOT, 'docs/limits.md'), 'utf8').split(/^## (?:Files|A running server)$/m)[1]
const ROWS = [...page.matchAll(/^\| (.+) \| ([\d,]+)(?: ([KM])iB)? \|$/gm)].map(([, what, digits, unit]) => ({
  what,
  stated: Number(digits.replaceAll(',', '')),
  factor: { K: 1 << 10, M: 1 << 20 }[unit] ?? 1,
}))

test('every limit of files and values in the documents is tried here', () => {
  expect(ROWS.map(({ what }) => what)).toEqual(Object.keys(INPUTS))
})

const PEAK = 'data:text/javascript,process.on("exit",()=>console.log("peak",process.resourceUsage().maxRSS>>10,"MB"))'

test.each(ROWS)(
  'one more than the limit of $what is refused by name, in less than 300 MB',
  async ({ what, stated, factor }) => {
    const folder = mkdtempSync(join(tmpdir(), 'windrose-limits-'))
    try {
      const { args = ['check'], ...files } = INPUTS[what](stated * factor + 1)
      for (const [name, content] of Object.entries(files)) {
        writeFileSync(join(folder, name), content.head ?? content, { mode: 0o600 })
        if (content.size !== undefined) truncateSync(join(folder, name), content.size)
      }
      const running = new Running(process.execPath, ['--import', PEAK, WINDROSE, ...args], { cwd: folder })
      expect(await running.closed).not.toBe(0)
      const messages = running.output
        .split('\n')
        .filter((line) => /^\S/.test(line))
        .map((line) => line.replace(/^\S+:\d+:\d+: |"[^"]*"|^peak .*/g, ''))
        .join('\n')
        .replaceAll(',', '')
      expect(messages).toMatch(new RegExp(`\\b(${stated}|${stated * factor})\\b`))
      expect(Number(/peak (\d+) MB/.exec(running.output)[1])).toBeLessThan(300)
    } finally {
      rmSync(folder, { recursive: true })
    }
  },
)

// The files of such a configuration alone take about 300 MB to read.
test('check refuses more sets of sites than the tables of districts have room for', async () => {
  const sites = Array.from({ length: 70 }, (_, i) => `s${i}`)
  const pairs = sites.flatMap((first, i) => sites.slice(0, i).map((other) => [first, other]))
  // Each order of sites is a district.
  const orders = pairs.flatMap((pair) => sites.filter((site) => !pair.includes(site)).map((site) => [...pair, site]))
  const pools = ([first, other]) => `{ ${first}: [192.0.2.1], ${other}: [192.0.2.2] }`
  const files = {
    'windrose.yaml': `geo: { networks: [n.csv] }
sites:\n${list(sites.length, (i) => `  s${i}: { country: DE, at: [${i + 1}, ${i}] }`)}
services:\n${list(pairs.length, (i) => `  v${i}: { policy: nearest, pools: ${pools(pairs[i])} }`)}
zones: { z.test: { records: zone, steer_file: names } }`,
    zone: ZONE,
    names: list(pairs.length, (i) => `v${i} v${i}`),
    'n.csv': `prefix,sites\n${list(Math.ceil(2 ** 27 / pairs.length), (i) => `10.${i >> 8}.${i & 255}.0/24,${orders[i].join(' ')}`)}`,
  }
  const folder = mkdtempSync(join(tmpdir(), 'windrose-limits-'))
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content)
  const running = new Running(process.execPath, [WINDROSE, 'check'], { cwd: folder })
  expect(await running.closed.finally(() => rmSync(folder, { recursive: true }))).toBe(1)
  expect(running.output).toMatch(/2,415 sets of sites.* at most 134,217,728/)
})
