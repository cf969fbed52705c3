import { stringify } from 'yaml'
import { below, mutated } from '../support/mutations.ts'

/*
 * A platform with two teams, and random files of the team shop. Most choices are harmless, so that many files are accepted.
 */

const SOA = '$TTL 300\n@ SOA ns1 hostmaster 1 3600 900 604800 30\n@ NS ns1\nns1 A 192.0.2.53\n'
/** Only the files of other owners have this word. */
export const PRIVATE = 'confidential'

export const SHOP_NAMES = ['shop', '*.shop', '_dmarc.news', 'one.wild', 'two.deep.wild', 'mx', 'a.apps', '*.shop.child']

const service = (policy, pools, more = {}) => ({ policy, checks: ['open'], pools, ...more })

/** The platform has names of its own within the grant of shop, and records that lead there. */
export function platformSettings() {
  return {
    geo: { databases: ['clients.mmdb'] },
    sites: { fra: { at: [50, 9] }, iad: { at: [39, -77] }, sin: { at: [1, 104] } },
    checks: {
      open: { type: 'tcp', port: 80 },
      secret: { type: 'http', path: `/${PRIVATE}`, auth: { token: 'cookie.txt' } },
      program: { type: 'command', command: ['cookie.txt'] },
    },
    services: {
      web: service('nearest', { fra: ['10.1.0.1', '2001:db8:1::1'], iad: ['10.3.0.1'] }),
      shared: service('weighted', { fra: ['10.1.7.1', '10.1.7.2'] }),
      cdn: service('all', { fra: [{ cname: 'cdn.shop.gslb.test' }] }, { checks: [] }),
      flat: service('all', { fra: [{ alias: 'b.shop.gslb.test' }] }, { checks: [] }),
      host: service('all', { fra: [] }),
    },
    zones: {
      'gslb.test': {
        records: 'main.zone',
        dnssec: { keys: 'keys' },
        steer: {
          www: 'web',
          '*.steered': 'shared',
          me: 'whoami',
          cdn: 'cdn',
          flat: 'flat',
          'old.shop': 'shared',
          'far.shop': 'cdn',
        },
        templates: { '*.apps': 'host' },
        acme: ['www', 'cert.shop'],
      },
      'child.gslb.test': { records: 'child.zone', steer: { www: 'web' } },
      'inner.shop.gslb.test': { records: 'inner.zone' },
    },
    teams: {
      shop: { names: SHOP_NAMES.map((name) => `${name}.gslb.test`), networks: ['10.1.7.0/24', '2001:db8:7::/48'] },
      mail: { names: ['mail.gslb.test', '*.mail.gslb.test'], networks: ['10.1.8.0/24'] },
    },
  }
}

export function platformFiles(settings, moreRecords = '') {
  const records = [
    ...['@ MX 10 mx', 'to-shop CNAME shop', '*.wild TXT wildcard', 'moved DNAME shop', 'away NS ns.shop'],
    ...['child NS ns1', 'inner.shop NS ns1', 'gone.shop NS ns.example.net.', 'ns.shop A 192.0.2.54'],
    ...[`text.shop TXT ${PRIVATE}`, `link.shop CNAME ${PRIVATE}.example.net.`, 'fixed.shop A 192.0.2.9'],
    ...['_sip._tcp SRV 0 0 5060 a.shop', 'tree.shop DNAME example.net.'],
  ]
  return {
    'windrose.yaml': stringify(settings, { aliasDuplicateObjects: false }),
    'main.zone': `${SOA}${records.map((line) => `${line} ; ${PRIVATE}\n`).join('')}${moreRecords}\n`,
    'child.zone': `${SOA}* TXT wildcard\nshop TXT there\n`,
    'inner.zone': SOA,
  }
}

export const MAIL_FILES = {
  'team.yaml': stringify({
    checks: { smtp: { type: 'tcp', port: 25, send: PRIVATE } },
    services: { mail: service('nearest', { fra: ['10.1.8.1'], sin: ['10.1.8.2'] }, { checks: ['smtp'] }) },
    zones: { 'gslb.test': { steer: { mail: 'mail' }, templates: { '*.in.mail': 'mail' }, records: 'mail.zone' } },
  }),
  'mail.zone': `$TTL 60\nmail MX 10 b.shop\nkey.mail TXT ${PRIVATE}\nlink.mail CNAME a.shop\n`,
}

/** Changes that leave the platform's own files valid. Each may return more records. */
export const PLATFORM_CHANGES = [
  ({ sites, services }) => void [delete sites.iad, delete services.web.pools.iad],
  ({ teams }) => void teams.shop.names.splice(0, 2),
  ({ teams }) => void teams.mail.names.push(...teams.shop.names.splice(1, 1)),
  ({ teams }) => void teams.shop.networks.shift(),
  ({ services }) => void Object.assign(services, { cart: service('all', { fra: ['10.1.0.9'] }) }),
  ({ checks }) => void Object.assign(checks, { own: checks.secret }),
  ({ checks }) => void Object.assign(checks, { open: { ...checks.secret } }),
  ({ zones }) => void Object.assign(zones['gslb.test'].steer, { 'b.shop': 'web' }),
  ({ zones }) => void Object.assign(zones['gslb.test'].templates, { '*.shop': 'host' }),
  ({ zones }) => void Object.assign(zones['gslb.test'].steer, { 'one.wild': 'cdn' }),
  ({ zones }) => void zones['gslb.test'].acme.push('shop'),
  ({ zones }) => void delete zones['child.gslb.test'],
  ({ zones }) => {
    zones['c.shop.gslb.test'] = { records: 'inner.zone' }
    return 'c.shop NS ns1'
  },
  () => 'shop CNAME example.net.',
  () => 'a.shop A 192.0.2.7',
  () => 'd.shop NS ns.example.net.',
  () => '*.e.shop TXT x\n* TXT wildcard',
]

const OWN_NAMES = [
  'shop',
  'a.shop',
  'b.shop',
  'x.c.shop',
  'x.d.shop',
  '*.shop',
  '*.e.shop',
  'cdn.shop',
  'mx',
  'one.wild',
  '_dmarc.news',
  'a.apps',
  'SHOP.gslb.test.',
  '\\115hop',
  'bücher.shop',
  '__proto__.shop',
]
const ODD_NAMES = [
  ...[
    '@',
    '*',
    'www',
    'mail',
    'x.mail',
    'news',
    'x._dmarc.news',
    '*.mx',
    '*.wild',
    'two.deep.wild',
    '*.apps',
    'b.apps',
  ],
  ...[
    'old.shop',
    'far.shop',
    '_acme-challenge.cert.shop',
    'text.shop',
    'link.shop',
    'fixed.shop',
    'ns.shop',
    'gone.shop',
    'x.gone.shop',
    'tree.shop',
    'x.tree.shop',
  ],
  ...[
    'inner.shop',
    'x.inner.shop',
    'x.shop.child',
    'shop.child',
    'x\\.shop',
    'www\\046shop',
    '\\042.shop',
    '\\*',
    'shop\\000',
  ],
  ...[
    'ｗｗｗ',
    'www。shop',
    'ſhop',
    'shop.',
    'shop.gslb.test',
    'www.gslb.test.',
    '.',
    '',
    'a..shop',
    `${'x'.repeat(64)}.shop`,
  ],
  ...['__proto__', 'constructor', '<<', '_acme-challenge.www', '_acme-challenge.shop', '*.*.shop', 'a.shop\nwww'],
]
/** The names that are asked for, relative to gslb.test. */
export const ASKED_NAMES = [
  ...[
    '@',
    'www',
    'me',
    'cdn',
    'x.steered',
    'to-shop',
    'a.moved',
    'x.away',
    '_sip._tcp',
    '_acme-challenge.www',
    'ns1',
    'none',
  ],
  ...[
    'mail',
    'key.mail',
    'link.mail',
    'x.mail',
    'h.in.mail',
    'h.apps',
    'b.apps',
    'x.a.apps',
    'apps',
    'news',
    'x.news',
    'x.mx',
  ],
  ...[
    'wild',
    'x.wild',
    'deep.wild',
    'x.deep.wild',
    'x.one.wild',
    'child',
    'www.child',
    'x.child',
    'shop.child',
    'shop',
    'a.shop',
  ],
  ...['b.shop', 'x\\.shop', 'www\\.shop', 'shop\\000', '__proto__', 'constructor', '*', '_acme-challenge.mx'],
]
/** The hosts that sources have endpoints for. */
export const HOSTS = ['h.apps', 'b.apps', 'x.a.apps', 'h.in.mail', 'h.e.shop'].map((name) => `${name}.gslb.test`)

const ODD_KEYS = [
  'web',
  'mail',
  'whoami',
  'open',
  'secret',
  'smtp',
  '__proto__',
  'constructor',
  'toString',
  'nodata',
  '7',
  'a/b',
  ...HOSTS,
]
const ODD_ADDRESSES = [
  '10.1.0.1',
  '10.1.8.1',
  '::ffff:10.1.0.1',
  '::ffff:10.1.7.1',
  '010.1.7.1',
  '10.1.7.1 ',
  '10.1.0.1%a',
  '10.1.7.0/8',
  'www.gslb.test',
]
const ODD_CHECKS = [
  { type: 'command', command: ['cookie.txt'] },
  { type: 'http', auth: { token: 'cookie.txt' } },
  { type: 'redis', password: 'cookie.txt' },
  { type: 'https', tls: { cert: 'cookie.txt', key: 'cookie.txt' } },
  { type: 'tcp', port: 80, source_address: '10.1.0.1' },
  { type: 'tcp', port: 80, down_after: '1h' },
]
const ODD_RECORDS = [
  ...['NS ns.example.net.', 'DNAME example.net.', 'SOA a b 9 1 1 1 1', 'TYPE2 \\# 1 00', 'TYPE39 \\# 1 00', 'CH TXT x'],
  ...[
    'NSEC www A',
    `DS 1 13 2 ${'ab'.repeat(32)}`,
    'TYPE41 \\# 0',
    'TYPE255 \\# 0',
    'A 192.0.2.1',
    '7 TXT x',
    'CNAME www',
  ],
]
const ODD_LINES = [
  '$ORIGIN .',
  '$ORIGIN mail.gslb.test.',
  '$INCLUDE main.zone',
  '$GENERATE 1-2 w$ TXT x',
  ' TXT x',
  '$TTL 1',
]

/** The texts of the team shop. */
export function drawTeamFiles(random) {
  const pick = (choices) => choices[below(random, choices.length)]
  const oddness = pick([0, 0.02, 0.05, 0.15])
  const either = (usual, odd, times = 1) => (random() < oddness * times ? pick(odd) : pick(usual))
  const some = (most, make) => Array.from({ length: below(random, most + 1) }, (_, i) => make(i))
  const left = [...OWN_NAMES]
  const name = () =>
    random() < 3 * oddness ? pick(ODD_NAMES) : (left.splice(below(random, left.length), 1)[0] ?? 'shop')
  const address = () => either(['10.1.7.1', '10.1.7.2', '10.1.7.3', '2001:db8:7::1'], ODD_ADDRESSES)
  const checks = Object.fromEntries([
    [either(['own'], ODD_KEYS), either([{ type: 'tcp', port: 80 }, { type: 'http' }], ODD_CHECKS)],
  ])
  const check = () => either(['open', ...Object.keys(checks)], [...ODD_KEYS, 'program'])
  const endpoint = () =>
    either(
      [address(), address(), { address: '192.0.2.1', check_address: address() }, { address: '10.1.0.1', checks: [] }],
      [
        { cname: 'www.gslb.test' },
        { cname: 'cdn.gslb.test', checks: [] },
        { alias: pick(['www.gslb.test', 'shop.gslb.test', 'cdn.gslb.test']), checks: [] },
        { address: pick(ODD_ADDRESSES), checks: { any: [{ check: check(), observe: true }, check()] } },
      ],
    )
  const keys = ['cart', 'shop', 'pay'].slice(below(random, 3)).map((key) => either([key], ODD_KEYS))
  const used = () => either(keys, [...ODD_KEYS, 'web/fra'])
  const pool = () =>
    either([[endpoint()]], [{ service: used() }, { sources: { a: { file: 'fra.json' } } }, { endpoints: [endpoint()] }])
  const fenced = {
    geo: { areas: { [pick(['country:DE', '5.1.0.0/17'])]: { sites: ['iad'], fence: 'on' }, default: ['fra'] } },
  }
  const services = keys.map((key) => {
    const policy = pick([
      'all',
      'nearest',
      'weighted',
      { failover: ['iad', 'fra'] },
      { nearest: { bias: { iad: 50 } } },
      fenced,
    ])
    const pools = { fra: pool(), iad: pool() }
    return [key, { policy, checks: [check()], pools, on_all_down: either(['serve_all'], [used()]) }]
  })
  const zone = {
    steer: Object.fromEntries(some(3, () => [name(), used()])),
    templates: Object.fromEntries(some(1, () => [either(['*.e.shop', '*.shop'], ODD_NAMES, 3), used()])),
    acme: some(1, () => either(['shop', '*.a.shop'], [...ODD_NAMES, 'mx'], 3)),
    records: either(['shop.zone', './shop.zone'], ['main.zone', '../mail/mail.zone', '__proto__', 'team.yaml']),
  }
  const zones = Object.fromEntries([
    [either(['gslb.test', 'GSLB.test.'], ['child.gslb.test', 'inner.shop.gslb.test', 'test', '.', '__proto__']), zone],
    ...some(1, () => ['child.gslb.test', { steer: { [either(['x.shop', '*.shop'], ODD_NAMES)]: used() } }]),
  ])
  const guarantees = some(1, () => ({ service: used(), served_by: ['fra', 'iad'] }))
  // Objects that occur twice are written as an anchor and an alias.
  if (random() < 0.2) services.push(['twin', services[0][1]], ['merged', { '<<': services[0][1], ttl: '9s' }])
  const main = stringify({ checks, services: Object.fromEntries(services), zones, guarantees })
  const data = ['TXT x', 'A 192.0.2.1', 'CNAME www', 'CNAME to-shop', 'MX 1 www', 'HTTPS 1 www ipv4hint=192.0.2.1']
  const lines = some(4, () => either([`${name()} ${either(data, ODD_RECORDS, 2)}`], ODD_LINES))
  const spoil = (text) => (random() < oddness ? mutated(text, random) : text)
  return { 'team.yaml': spoil(main.replaceAll('"<<"', '<<')), 'shop.zone': spoil(['$TTL 60', ...lines, ''].join('\n')) }
}
